package org.candour.web.cases;

import java.time.LocalDate;
import java.time.Period;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.candour.application.cases.CaseView;
import org.candour.application.cases.Incident;
import org.candour.application.cases.family.SubjectView;
import org.candour.application.cases.matters.MatterView;
import org.candour.domain.criteria.CaseSubject;
import org.candour.domain.criteria.Facts;
import org.candour.domain.criteria.Meaning;
import org.candour.domain.rule.Plural;
import org.candour.domain.rule.Sentence;
import org.candour.domain.time.LondonTime;
import org.candour.engine.assessment.ReviewStatus;
import org.candour.engine.progress.ReviewProgress;

/**
 * The identity banner of a case.
 *
 * @param name the person's name, or the case's title until one is known. Never put it in the page
 *     title, which browsers store
 * @param matter whether it is a matter, whose pages must not call it a case
 */
public record CaseIdentity(String name, List<Detail> details, boolean matter) {

  private static final int MOST_SUBJECTS_SHOWN = 3;

  /** One labelled value in the banner. */
  public record Detail(String label, String value) {}

  /** Returns what the pages call it. */
  public String noun() {
    return matter ? "record" : "case";
  }

  static CaseIdentity of(CaseView view) {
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

  /** A review that the reader sees in full goes by its phase. */
  private static String phaseOrType(ReviewStatus review, CaseView view) {
    return ReviewProgress.phaseOf(review)
        .filter(phase -> view.reads(review.review()))
        .orElse(review.type().name());
  }

  private static CaseIdentity ofCase(CaseView view) {
    Facts facts = view.assessment().facts();
    if (facts.hasSeveralSubjects()) {
      return ofSeveral(view);
    }
    CaseSubject subject = CaseSubject.of(facts);
    List<Detail> details = new ArrayList<>();
    add(details, "Also known as", subject.names().stream().skip(1), ", ");
    add(details, "Date of birth", subject.born().map(born -> born + age(view)).stream(), "");
    addReview(details, view);
    add(
        details,
        "Incident",
        Stream.concat(
            new Incident(facts).harm().stream(),
            new Incident(facts).date().map(CaseDates::brief).stream()),
        ", ");
    return new CaseIdentity(
        subject.names().stream().findFirst().orElse(view.title()), details, false);
  }

  private static CaseIdentity ofSeveral(CaseView view) {
    List<SubjectView> subjects = SubjectView.all(view);
    List<Detail> details = new ArrayList<>();
    if (subjects.size() <= MOST_SUBJECTS_SHOWN) {
      LocalDate today = LondonTime.dayOf(view.assessment().about());
      subjects.forEach(subject -> details.add(ageAndHarm(subject, today)));
    } else {
      details.add(new Detail("Subjects", subjects.size() + " people, listed in the case details"));
    }
    addReview(details, view);
    String names = CaseSubject.of(view.assessment().facts()).label();
    return new CaseIdentity(names.isEmpty() ? view.title() : names, details, false);
  }

  /** Returns, for example, "Evie, born 14 May 2024" over "Age 2, serious harm". */
  private static Detail ageAndHarm(SubjectView subject, LocalDate today) {
    Optional<String> age = subject.age(today);
    Incident incident = new Incident(subject.facts());
    Optional<String> harm = incident.harm().filter(kind -> age.isEmpty() || !incident.wasDeath());
    String value =
        Stream.concat(age.stream(), harm.stream())
            .collect(Collectors.joining(", "))
            .toLowerCase(Locale.UK);
    return new Detail(
        subject.member().firstName().orElse(subject.name())
            + subject.birth().map(", "::concat).orElse(""),
        value.isEmpty() ? "Subject of the review" : Sentence.capitalise(value));
  }

  private static void addReview(List<Detail> details, CaseView view) {
    add(details, "Reference", Stream.of(view.reference()), "");
    add(
        details,
        "Type",
        view.assessment().reviews().stream().map(review -> phaseOrType(review, view)).distinct(),
        "; ");
  }

  private static void add(List<Detail> details, String label, Stream<String> parts, String glue) {
    String value = parts.collect(Collectors.joining(glue));
    if (!value.isEmpty()) {
      details.add(new Detail(label, value));
    }
  }

  /** The age of a person who died is their age at the incident. */
  private static String age(CaseView view) {
    Facts facts = view.assessment().facts();
    boolean died = new Incident(facts).wasDeath();
    Optional<LocalDate> on =
        died
            ? new Incident(facts).date()
            : Optional.of(LondonTime.dayOf(view.assessment().about()));
    return facts
        .dayOf(Meaning.SUBJECT_BIRTH)
        .flatMap(born -> on.map(day -> Period.between(born, day)))
        .filter(age -> !age.isNegative())
        .map(age -> (died ? " (aged " : " (age ") + describe(age) + ")")
        .orElse("");
  }

  private static String describe(Period age) {
    if (age.getYears() > 0) {
      return Integer.toString(age.getYears());
    }
    return age.getMonths() > 0 ? Plural.count(age.getMonths(), "month") : "under 1 month";
  }
}
