package org.candour.web.cases.family;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.candour.application.cases.CaseView;
import org.candour.application.cases.family.FamilyPermissions;
import org.candour.domain.criteria.Value;
import org.candour.domain.journal.ContactEvent;
import org.candour.domain.rule.Sentence;
import org.candour.domain.time.LondonTime;
import org.candour.engine.contacts.ContactFields;
import org.candour.engine.contacts.Suspicion;
import org.candour.engine.family.Family;
import org.candour.engine.family.FamilyFields;
import org.candour.engine.family.FamilyMember;
import org.candour.engine.family.Relatives;
import org.candour.engine.protections.WarnedAddresses;
import org.candour.engine.validation.Journal;
import org.candour.web.common.Urls;
import org.candour.web.common.form.AnswerLine;

/**
 * View model of one person in the family.
 *
 * @param age their age; empty if it is not known or they have died
 * @param summary their relationship and circumstances in one line
 * @param details everything known about them, with labels
 * @param url the URL of the form that changes them
 */
public record FamilyMemberView(
    String name,
    String age,
    String relationship,
    String summary,
    boolean subject,
    boolean removable,
    boolean doNotContact,
    boolean safetyWarning,
    boolean suspect,
    List<AnswerLine> details,
    String url) {
  /** Builds the view of a member, with the details that the user can see. */
  public static FamilyMemberView of(CaseView view, FamilyMember member) {
    Family family = view.family();
    String circumstances = circumstances(member);
    return new FamilyMemberView(
        member.displayName(),
        member
            .ageOn(LondonTime.dayOf(view.assessment().about()))
            .filter(age -> !member.hasDied())
            .orElse(""),
        family.relationshipOf(member),
        family.relationshipOf(member)
            + (circumstances.isEmpty() ? "" : ", " + circumstances)
            + member.note().map(note -> ". " + note).orElse(""),
        family.isAnySubject(member),
        family.canRemove(member),
        member.doNotContact(),
        hasSafetyWarning(view, member),
        isSuspect(view, member),
        details(family, member, isAddressHidden(view, member)),
        FamilyPage.url(view) + Urls.of("members", member.id()));
  }

  /** Only those who handle family contact have the entries that hold one. */
  private static boolean hasSafetyWarning(CaseView view, FamilyMember member) {
    return Journal.of(view.history())
        .active(ContactEvent.ContactDetailsRecorded.class)
        .filter(recorded -> recorded.member().equals(member.id()))
        .flatMap(
            recorded -> Stream.ofNullable(recorded.answers().get(ContactFields.SAFETY_WARNING)))
        .reduce((earlier, later) -> later)
        .filter(value -> value.open() instanceof Value.Text text && !text.text().isBlank())
        .isPresent();
  }

  /**
   * Only those who handle family contact have the answer. A former one keeps what they wrote, so is
   * not shown an allegation that has since been withdrawn.
   */
  static boolean isSuspect(CaseView view, FamilyMember member) {
    Journal journal = Journal.of(view.history());
    return Suspicion.of(journal, member.id()) == Suspicion.YES
        && Suspicion.of(journal.whole(), member.id()) == Suspicion.YES;
  }

  /** Other readers are not told, because it could point to a safety warning. */
  private static boolean isAddressHidden(CaseView view, FamilyMember member) {
    Journal journal = Journal.of(view.history());
    return member.address().isPresent()
        && FamilyPermissions.canChange(view)
        && WarnedAddresses.mayHideAny(journal.whole())
        && WarnedAddresses.in(journal, view.frameworks().meanings())
            .hides(member.id(), Long.MAX_VALUE);
  }

  private static List<AnswerLine> details(Family family, FamilyMember member, boolean hidden) {
    Map<String, Optional<String>> lines = new LinkedHashMap<>();
    lines.put(
        "Relationship",
        family.isAnySubject(member)
            ? new Relatives(family).tiesOf(member).map(Sentence::capitalise)
            : Optional.of(String.join(". ", family.relationshipsOf(member)))
                .filter(text -> !text.isEmpty()));
    lines.put("Also known as", member.otherNames());
    lines.put(
        member.isUnborn() ? "Due date" : "Date of birth", member.born().map(Value::displayText));
    lines.put(
        "Died",
        Optional.of(member.diedOn().map(Value::displayText).orElse("Yes"))
            .filter(text -> member.hasDied()));
    lines.put(
        "In the same household",
        Optional.ofNullable(member.details().get(FamilyFields.HOUSEHOLD)).map(Value::displayText));
    lines.put(hidden ? "Address (hidden from agencies)" : "Address", member.address());
    lines.put("Sex", member.sex().map(sex -> sex.option().label()));
    lines.put("Ethnicity", member.ethnicity());
    lines.put("Health or disability", member.disability());
    lines.put("Note", member.note());
    return lines.entrySet().stream()
        .flatMap(line -> line.getValue().map(text -> new AnswerLine(line.getKey(), text)).stream())
        .toList();
  }

  /** Says when they were born or are due; empty if that is not known. */
  public static String birth(FamilyMember member) {
    return member.birth().orElse("");
  }

  private static String circumstances(FamilyMember member) {
    if (member.hasDied()) {
      return ("died " + member.diedOn().map(Value::displayText).orElse("")).strip();
    }
    if (member.isUnborn()) {
      return birth(member);
    }
    return member.livesElsewhere() ? "lives elsewhere" : "";
  }
}
