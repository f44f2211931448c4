package org.candour.application.meetings.minutes;

import java.time.Instant;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.candour.application.cases.CaseView;
import org.candour.application.cases.CaseViewBuilder;
import org.candour.application.common.request.RequestContext;
import org.candour.document.write.pdf.Passage;
import org.candour.domain.body.Attendee;
import org.candour.domain.journal.ActionPlanEvent.ActionAgreed;
import org.candour.domain.journal.AgendaEvent.InterestDeclared;
import org.candour.domain.journal.EntryFlag;
import org.candour.domain.journal.JournalEntry;
import org.candour.domain.tenancy.PersonId;
import org.candour.domain.time.LondonTime;
import org.candour.engine.meetings.MeetingStatus.ItemStanding;
import org.candour.engine.meetings.MinutesStatus;
import org.candour.engine.text.FormattedAnswer;
import org.candour.engine.text.FormattedEntry;
import org.candour.engine.validation.Journal;
import org.candour.engine.validation.KnownEntry;

/** Generates the minutes of each agenda item whose case the reader can access. */
record MinutesItemGenerator(MinutesGenerator of) {
  /** The answers that are listed in one table, rather than each under a heading. */
  private static final Set<String> SHORT_ANSWERS = Set.of("Yes", "No", "Not known");

  List<MinutesGenerator.Part> all() {
    Set<String> reviews = new HashSet<>();
    List<MinutesGenerator.Part> parts = new ArrayList<>();
    for (ItemStanding item : of.meeting().items()) {
      view(item)
          .map(
              view ->
                  new MinutesGenerator.Part(
                      item.item(),
                      "Case "
                          + view.reference()
                          + ": "
                          + view.formatter().step(item.review(), item.step()),
                      Optional.of(item.caseId()),
                      passages(item, view, reviews.add(item.caseId() + "/" + item.review()))))
          .ifPresent(parts::add);
    }
    return parts;
  }

  /** Returns empty if the reader must make a declaration first or may not see the step yet. */
  private Optional<CaseView> view(ItemStanding item) {
    RequestContext request = of.request();
    return request
        .caseById(item.caseId())
        .flatMap(request::open)
        .map(opened -> new CaseViewBuilder(request).ofCase(opened))
        .filter(view -> view.toDeclare().isEmpty() && request.considers(item))
        .filter(
            view ->
                view.unseen().stream()
                    .noneMatch(
                        u ->
                            u.review().equals(item.review()) && u.step().id().equals(item.step())));
  }

  /**
   * Describes the item's outcome.
   *
   * @param first whether this is the first item about its review, so that the review's actions are
   *     listed only once
   */
  private List<Passage> passages(ItemStanding item, CaseView view, boolean first) {
    List<Passage> passages = new ArrayList<>();
    String aside = of.names(stoodAside(item));
    if (!aside.isEmpty()) {
      passages.add(new Passage.Answer("Declared an interest and withdrew", aside));
    }
    List<KnownEntry> known =
        Journal.of(view.history()).asOf(of.knownAt().orElse(Instant.MAX)).known().stream()
            .filter(entry -> !entry.withdrawn())
            .toList();
    List<KnownEntry> decided = known.stream().filter(entry -> isOf(item, entry)).toList();
    decided.forEach(entry -> passages.addAll(passages(entry, view)));
    if (decided.isEmpty()) {
      passages.add(new Passage.Words("No decision was made."));
    }
    List<List<String>> actions =
        first ? known.stream().flatMap(entry -> action(entry, item, view)).toList() : List.of();
    if (!actions.isEmpty()) {
      passages.add(
          new Passage.Table(
              "Actions added to case " + view.reference() + " on the day",
              List.of("Action", "Owner", "Due date"),
              actions));
    }
    return passages;
  }

  private Stream<PersonId> stoodAside(ItemStanding item) {
    Set<PersonId> kept =
        of.bodyFile()
            .conflicted(
                of.meeting().meeting(), item.caseId(), of.bodyFile().conclusion(item.item()));
    return Stream.concat(
        of.bodyFile()
            .journal()
            .active(InterestDeclared.class)
            .filter(interest -> interest.item().equals(item.item()))
            .map(InterestDeclared::person),
        of.attended().stream().map(Attendee::person).filter(kept::contains));
  }

  private boolean isOf(ItemStanding item, KnownEntry entry) {
    return entry.event().basedOnSitting().stream()
        .anyMatch(
            sitting -> sitting.isOf(of.meeting().body(), of.meeting().meeting(), item.item()));
  }

  private static List<Passage> passages(KnownEntry known, CaseView view) {
    JournalEntry as = known.entry();
    FormattedEntry formatted =
        view.formatter()
            .of(
                new JournalEntry(
                    as.subject(), as.sequence(), as.metadata(), known.event(), as.verdict()));
    List<Passage> passages = new ArrayList<>();
    List<String> sentences = new ArrayList<>(formatted.sentences());
    if (!known.hasEffect()) {
      sentences.add("This has not taken effect.");
      as.verdict().marks().stream()
          .filter(flag -> flag.kind() == EntryFlag.Kind.BREACH)
          .forEach(flag -> sentences.add(flag.says()));
    }
    passages.add(new Passage.Answer(formatted.title(), String.join("\n", sentences)));
    List<List<String>> points = new ArrayList<>();
    for (FormattedAnswer answer : formatted.answers()) {
      if (SHORT_ANSWERS.contains(answer.answer())) {
        points.add(List.of(answer.label(), answer.answer()));
      } else {
        passages.add(new Passage.Answer(answer.label(), answer.answer()));
      }
    }
    if (!points.isEmpty()) {
      passages.add(
          1, new Passage.Table("Points considered", List.of("Point considered", "Answer"), points));
    }
    return passages;
  }

  /**
   * Returns a table row if the entry is an action added to the item's review on the day, between
   * the start of the meeting and the confirmation of its minutes. Nothing records where it was
   * agreed.
   */
  private Stream<List<String>> action(KnownEntry known, ItemStanding item, CaseView view) {
    return known.hasEffect()
            && known.event() instanceof ActionAgreed actionAgreed
            && actionAgreed.review().equals(item.review())
            && known.happened().day().equals(of.meeting().startsAt().day())
            && !known.happened().last().isBefore(of.meeting().startsAt().start())
            && MinutesStatus.in(of.meeting().meeting(), of.bodyFile().journal())
                .confirmed()
                .stream()
                .flatMap(version -> version.answer().stream())
                .noneMatch(answer -> answer.at().isBefore(known.entry().metadata().recorded()))
        ? Stream.of(
            List.of(
                actionAgreed.displayTextOf(ActionAgreed.TEXT),
                view.framework().register().agencyName(actionAgreed.agency())
                    + actionAgreed.person().map(person -> ", " + of.name(person)).orElse(""),
                LondonTime.format(actionAgreed.dueOn())))
        : Stream.empty();
  }
}
