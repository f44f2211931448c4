package org.candour.web.cases;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.candour.application.cases.CaseView;
import org.candour.application.cases.Incident;
import org.candour.application.cases.family.SubjectView;
import org.candour.application.cases.matters.MatterView;
import org.candour.domain.criteria.CaseSubject;
import org.candour.domain.criteria.Facts;
import org.candour.domain.criteria.Value;
import org.candour.domain.rule.Sentence;
import org.candour.domain.time.LondonTime;
import org.candour.engine.family.FamilyMember;
import org.candour.engine.progress.ReviewName;
import org.candour.web.common.Link;

/**
 * The identity banner of a case.
 *
 * @param name the person's name, or the case's title until one is known. Never put it in the page
 *     title, which browsers store
 * @param matter whether it is a matter, whose pages must not call it a case
 */
public record CaseIdentity(String name, List<Detail> details, boolean matter) {

  /**
   * One labelled value in the banner.
   *
   * @param change the link that changes it, if the reader can
   */
  public record Detail(String label, String value, List<Link> change) {
    public Detail(String label, String value) {
      this(label, value, List.of());
    }
  }

  /** Returns what the pages call it. */
  public String noun() {
    return matter ? "record" : "case";
  }

  public static CaseIdentity of(CaseView view) {
    return MatterView.of(view).map(CaseIdentity::ofMatter).orElseGet(() -> ofCase(view));
  }

  private static CaseIdentity ofMatter(MatterView matter) {
    return new CaseIdentity(
        matter.title(),
        List.of(
            new Detail("Reference", matter.reference()),
            new Detail("Type", matter.type().name()),
            new Detail("Status", matter.status()),
            new Detail("Opened", CaseDates.brief(matter.opened().day()))),
        true);
  }

  private static CaseIdentity ofCase(CaseView view) {
    Facts facts = view.assessment().facts();
    if (facts.hasSeveralSubjects()) {
      return ofSeveral(view);
    }
    CaseSubject subject = CaseSubject.of(facts);
    List<Detail> details = new ArrayList<>();
    add(details, "Also known as", subject.names().stream().skip(1), ", ");
    add(
        details,
        "Date of birth",
        subject.born().map(born -> briefBirth(view, born) + age(view)).stream(),
        "");
    SubjectView only = SubjectView.all(view).get(0);
    if (only.member().isUnborn()) {
      details.add(
          new Detail(
              "Unborn", only.birth().map(Sentence::capitalise).orElse("Due date not known")));
    }
    addReview(details, view);
    addHarm(details, only, view);
    addLead(details, view);
    return new CaseIdentity(
        subject.names().stream().findFirst().orElse(view.title()), details, false);
  }

  private static CaseIdentity ofSeveral(CaseView view) {
    List<SubjectView> subjects = SubjectView.all(view);
    List<Detail> details = new ArrayList<>();
    addReview(details, view);
    addLead(details, view);
    boolean named = subjects.stream().anyMatch(subject -> subject.member().name().isPresent());
    return new CaseIdentity(
        named
            ? SubjectView.heading(subjects, LondonTime.dayOf(view.assessment().about()))
            : view.title(),
        details,
        false);
  }

  private static void addHarm(List<Detail> details, SubjectView subject, CaseView view) {
    Incident incident = new Incident(subject.facts());
    FamilyMember person = subject.member();
    if (person.diedOn().isEmpty()) {
      add(
          details,
          "Incident",
          Stream.concat(
              incident.harm().filter(harm -> !person.hasDied()).stream(),
              incident.date().map(CaseIdentity::brief).stream()),
          ", ");
    }
    if (person.hasDied()) {
      details.add(
          new Detail(
              "Died",
              person
                  .diedOn()
                  .map(CaseIdentity::brief)
                  .orElse(view.isLimited() ? "Yes" : "Date not known")));
    }
  }

  /** Someone who is only asked for a return is given a contact with their request instead. */
  private static void addLead(List<Detail> details, CaseView view) {
    Optional<String> lead = view.lead().map(OfficerLabels::withAbsence);
    if (view.canChangeLead()) {
      Link change = Link.to(lead.isPresent() ? "Change" : "Choose", CaseHeader.url(view) + "/lead");
      details.add(new Detail("Lead officer", lead.orElse("None"), List.of(change)));
    } else if (!view.isLimited()) {
      add(details, "Lead officer", lead.stream(), "");
    }
  }

  /** The case has the date as text, which is shortened if it is the subject's own date. */
  private static String briefBirth(CaseView view, String born) {
    return view.family()
        .subjects()
        .get(0)
        .born()
        .filter(date -> date.displayText().equals(born))
        .map(CaseIdentity::brief)
        .orElse(born);
  }

  /** Returns a full or partial date in its short form. */
  public static String brief(Value date) {
    return date.moment().map(when -> CaseDates.brief(when.day())).orElseGet(date::displayText);
  }

  private static void addReview(List<Detail> details, CaseView view) {
    add(details, "Reference", Stream.of(view.reference()), "");
    add(
        details,
        "Type",
        view.assessment().standingReviews().stream().map(ReviewName::of).distinct(),
        "; ");
  }

  private static void add(List<Detail> details, String label, Stream<String> parts, String glue) {
    String value = parts.collect(Collectors.joining(glue));
    if (!value.isEmpty()) {
      details.add(new Detail(label, value));
    }
  }

  /** A limited reader may not know of a death, so is never given a present age. */
  private static String age(CaseView view) {
    FamilyMember subject = view.family().subjects().get(0);
    return subject
        .ageOn(LondonTime.dayOf(view.assessment().about()))
        .filter(age -> subject.hasDied() || !view.isLimited())
        .map(age -> (subject.hasDied() ? " (aged " : " (age ") + age + ")")
        .orElse("");
  }
}
