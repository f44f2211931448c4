package org.candour.application.meetings.packs;

import java.text.BreakIterator;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.candour.application.cases.CaseView;
import org.candour.application.cases.Incident;
import org.candour.application.cases.family.SubjectView;
import org.candour.document.write.pdf.Booklet.Place;
import org.candour.document.write.pdf.FrontSection;
import org.candour.document.write.pdf.FrontSection.Line;
import org.candour.domain.criteria.Meaning;
import org.candour.domain.criteria.Value;
import org.candour.domain.form.Field;
import org.candour.domain.form.PathwayQuestion;
import org.candour.domain.journal.ProgressEvent.StepDone;
import org.candour.domain.pathway.Paper;
import org.candour.domain.pathway.Step;
import org.candour.domain.rule.Sentence;
import org.candour.domain.time.LondonTime;
import org.candour.engine.assessment.DeathHistory;
import org.candour.engine.assessment.ReviewStatus;
import org.candour.engine.assessment.StepStatus;
import org.candour.engine.family.FamilyMember;
import org.candour.engine.family.Relatives;
import org.candour.engine.family.Sex;
import org.candour.engine.progress.ReviewOutcome;
import org.candour.engine.progress.ReviewProgress;
import org.candour.engine.protections.RestrictedWords;
import org.candour.engine.referrals.CaseReferral;
import org.candour.engine.referrals.CaseReferrals;
import org.candour.engine.reports.Attribution;
import org.candour.engine.text.FrameworkNames;
import org.candour.engine.validation.Journal;
import org.candour.engine.validation.KnownEntry;

/**
 * One review's part of a front sheet: the person, the incident, the decision, the returns and any
 * parallel proceedings.
 *
 * @param view the case as it was known when the pack was created, limited to what the reader may
 *     see
 * @param decision the decision on the meeting's agenda; empty for the pack of a review
 * @param readable the parts of the review that the reader may read in full, which are the only
 *     answers quoted
 */
record CaseFrontSheet(
    CaseView view,
    ReviewStatus review,
    Instant made,
    Optional<String> decision,
    List<PackedPart> readable,
    RestrictedWords unsafe) {
  private static final String NOT_RECORDED = "Not recorded";
  private static final int LONGEST_QUOTATION = 400;
  private static final int MAX_HOUSEHOLD = 10;

  /**
   * Returns the sections.
   *
   * @param places the position of each part of this pack, by its key
   */
  List<FrontSection> sections(Map<String, Place> places) {
    List<KnownEntry> entries =
        Journal.of(view.withoutRestricted().history()).asOf(made).active().toList();
    List<FrontSection> sections = new ArrayList<>();
    List<SubjectView> subjects = SubjectView.all(view);
    sections.add(view.family().hasSeveralSubjects() ? people(subjects) : person(subjects.get(0)));
    sections.add(incident(subjects, entries));
    sections.add(decisionRequired());
    sections.addAll(returns(entries, places));
    List<Line> proceedings = answers(entries, Meaning.PROCEEDINGS);
    sections.add(
        new FrontSection(
            "Parallel proceedings",
            false,
            proceedings.isEmpty()
                ? List.of(new Line("Police, coroner or family court", NOT_RECORDED))
                : proceedings));
    return sections;
  }

  List<String> missingReturns() {
    return returns(List.of(), Map.of()).stream()
        .flatMap(section -> section.lines().stream())
        .filter(Line::warning)
        .map(Line::label)
        .distinct()
        .toList();
  }

  private FrontSection people(List<SubjectView> subjects) {
    Relatives relatives = new Relatives(view.family());
    List<Line> lines = new ArrayList<>();
    lines.add(reference());
    for (SubjectView subject : subjects) {
      lines.add(subjectLine(subject));
      listed(relatives.of(subject.member()).stream().map(this::describe).toList())
          .ifPresent(family -> lines.add(new Line("Family of " + subject.name(), family)));
    }
    listed(relatives.unplaced().stream().map(view.family()::nameWithRelationship).toList())
        .ifPresent(others -> lines.add(new Line("Other people", others)));
    doNotContact().ifPresent(lines::add);
    return new FrontSection(SubjectView.heading(subjects, LondonTime.dayOf(made)), true, lines);
  }

  private String describe(Relatives.Relative relative) {
    FamilyMember member = relative.member();
    boolean livesThere = !view.family().isAnySubject(member) && member.inHousehold();
    String state = member.hasDied() ? ", died" : livesThere ? ", in the household" : "";
    return member.displayName() + " (" + relative.relationship() + state + ")";
  }

  private Line reference() {
    return new Line("Reference", view.reference() + ", " + review.type().name());
  }

  private Line subjectLine(SubjectView subject) {
    return new Line(
        subject.name(),
        Stream.of(
                subject
                    .birth()
                    .map(born -> Sentence.capitalise(born) + age(subject))
                    .or(() -> Optional.of("Date of birth not known")),
                subject.member().sex().map(Sex::label),
                subject.member().ethnicity(),
                subject.member().otherNames().map(names -> "Also known as " + shortened(names)),
                Optional.of(
                    subject.events().stream()
                        .map(
                            event ->
                                event.label()
                                    + ": "
                                    + event.date().map(Value::displayText).orElse("date not known"))
                        .collect(Collectors.joining(". "))))
            .flatMap(Optional::stream)
            .collect(Collectors.joining(". ")));
  }

  private FrontSection person(SubjectView subject) {
    FamilyMember person = subject.member();
    List<Line> lines = new ArrayList<>();
    person.otherNames().ifPresent(names -> lines.add(new Line("Also known as", shortened(names))));
    lines.add(
        new Line(
            person.isUnborn() ? "Expected date of birth" : "Date of birth",
            person.born().map(born -> born.displayText() + age(subject)).orElse(NOT_RECORDED)));
    lines.add(new Line("Sex", person.sex().map(Sex::label).orElse(NOT_RECORDED)));
    lines.add(new Line("Ethnicity", person.ethnicity().orElse(NOT_RECORDED)));
    lines.add(reference());
    lines.add(new Line("Household", relatives(true).orElse(NOT_RECORDED)));
    relatives(false).ifPresent(others -> lines.add(new Line("Other family", others)));
    doNotContact().ifPresent(lines::add);
    return new FrontSection(person.displayName(), true, lines);
  }

  private String age(SubjectView subject) {
    return subject.age(LondonTime.dayOf(made)).map(age -> " (" + age + ")").orElse("");
  }

  private Optional<Line> doNotContact() {
    return listed(
            view.family().members().stream()
                .filter(FamilyMember::doNotContact)
                .map(FamilyMember::displayName)
                .toList())
        .map(names -> new Line("Do not contact", names));
  }

  private Optional<String> relatives(boolean inHousehold) {
    return listed(
        view.family().nonSubjects().stream()
            .filter(member -> member.inHousehold() == inHousehold)
            .map(
                member ->
                    view.family().nameWithRelationship(member)
                        + (member.hasDied() ? " (died)" : ""))
            .toList());
  }

  private static Optional<String> listed(List<String> members) {
    if (members.isEmpty()) {
      return Optional.empty();
    }
    int more = members.size() - MAX_HOUSEHOLD;
    return Optional.of(
        members.stream().limit(MAX_HOUSEHOLD).collect(Collectors.joining(", "))
            + (more > 0 ? ", and " + more + " more" : ""));
  }

  private static List<Line> harmAndDates(SubjectView subject) {
    Incident incident = new Incident(subject.facts());
    List<Line> lines = new ArrayList<>();
    incident.harm().ifPresent(harm -> lines.add(new Line("Harm", harm)));
    if (incident.date().isPresent() || !subject.member().hasDied()) {
      lines.add(
          new Line(
              "Date of the incident",
              incident.date().map(Value::displayText).orElse(NOT_RECORDED)));
    }
    if (subject.member().hasDied()) {
      lines.add(
          new Line(
              "Date of death",
              subject.member().diedOn().map(Value::displayText).orElse(NOT_RECORDED)));
    }
    return lines;
  }

  private FrontSection incident(List<SubjectView> subjects, List<KnownEntry> entries) {
    List<Line> lines = new ArrayList<>();
    if (!view.family().hasSeveralSubjects()) {
      lines.addAll(harmAndDates(subjects.get(0)));
    }
    lines.add(new Line("Referral received", review.opened().displayText()));
    referrals().forEach(referral -> account(referral, entries).ifPresent(lines::add));
    lines.add(
        new Line(
            "Present safety",
            answers(entries, Meaning.PRESENT_SAFETY).stream()
                .reduce((earlier, later) -> later)
                .map(Line::text)
                .orElse(NOT_RECORDED)));
    return new FrontSection("Incident", false, lines);
  }

  private FrontSection decisionRequired() {
    List<Line> lines = new ArrayList<>();
    lines.add(
        new Line(
            "Decision required",
            decision
                .or(
                    () ->
                        ReviewOutcome.mainDecisions(review.type()).stream()
                            .flatMap(step -> review.step(step.id()).stream())
                            .filter(step -> !step.isDone())
                            .map(step -> step.step().name())
                            .findFirst())
                .orElse("None at present")));
    ReviewProgress.of(review, made)
        .clock()
        .ifPresent(clock -> lines.add(new Line(clock.caption(), LondonTime.format(clock.due()))));
    review
        .delay()
        .ifPresent(
            delay ->
                lines.add(
                    new Line(
                        "Delay",
                        delay.periodText() + ". " + delay.reviewText(LondonTime.dayOf(made)),
                        true)));
    view.nationalDeadline(review)
        .ifPresent(
            national ->
                lines.add(
                    new Line(
                        "The national Panel may expect the report by",
                        LondonTime.format(national.due()),
                        true)));
    return new FrontSection("Decision", false, lines);
  }

  private List<FrontSection> returns(List<KnownEntry> entries, Map<String, Place> places) {
    List<StepStatus> steps =
        review.steps().stream()
            .filter(step -> step.step() instanceof Step.Obligation)
            .filter(step -> review.type().asksForReturn(step.step()))
            .filter(step -> step.state() != StepStatus.State.WAITS && !step.agencies().isEmpty())
            .toList();

    return steps.stream()
        .map(
            step ->
                new FrontSection(
                    steps.size() > 1 ? "Returns: " + step.step().name() : "Returns",
                    false,
                    step.agencies().stream()
                        .map(agency -> returnOf(step, agency, entries, places))
                        .sorted(
                            Comparator.comparing((Line line) -> !line.warning())
                                .thenComparing(Line::label))
                        .toList()))
        .toList();
  }

  private Line returnOf(
      StepStatus step, String agency, List<KnownEntry> entries, Map<String, Place> places) {
    String name = FrameworkNames.agency(view.framework(), agency);
    String answer = step.byAgency().get(agency);
    if (answer == null) {
      return new Line(name, "Not received", true);
    }
    if (step.step() instanceof Step.Obligation duty && duty.isNilReturn(answer)) {
      return new Line(name, "Nil return");
    }
    return new Line(
        name,
        entries.stream()
            .filter(
                entry ->
                    entry.event() instanceof StepDone done
                        && done.review().equals(review.review())
                        && done.step().equals(step.step().id())
                        && done.agency().equals(Optional.of(agency)))
            .reduce((earlier, later) -> later)
            .flatMap(this::partOf)
            .map(part -> places.get(part.key()))
            .map(place -> "Received, page " + place.first())
            .orElse("Received"));
  }

  private Optional<PackedPart> partOf(KnownEntry entry) {
    String key = view.id() + "/" + entry.sequence();
    return readable.stream()
        .filter(part -> part.key().equals(key) || part.key().startsWith(key + "."))
        .findFirst();
  }

  /**
   * Returns the quotable entries. One can join the case after others that were given later, as a
   * waiting referral does. Entries that only share a date stay in the order of the history.
   */
  private List<KnownEntry> inOrderGiven(
      List<KnownEntry> entries, Map<Long, CaseReferral> referrals) {
    List<KnownEntry> ordered = new ArrayList<>();
    for (KnownEntry recorded : entries) {
      if (partOf(recorded).isPresent()) {
        CaseReferral referral = referrals.get(recorded.sequence());
        KnownEntry entry = referral == null ? recorded : referral.entry();
        long earlier =
            ordered.stream()
                .takeWhile(other -> !other.happened().start().isAfter(entry.happened().last()))
                .count();
        ordered.add((int) earlier, entry);
      }
    }
    return ordered;
  }

  /** Returns the facts and then the answers that have a meaning, oldest first. */
  private List<Line> answers(List<KnownEntry> entries, Meaning meaning) {
    List<Line> lines = new ArrayList<>();
    for (Field fact : view.framework().facts().values()) {
      if (fact.meaning() == meaning && view.assessment().facts().isAnsweredForEach(fact.id())) {
        lines.add(
            line(
                fact,
                0,
                SubjectView.forEach(
                    SubjectView.all(view),
                    own -> twoSentences(fact.displayText(own.of(fact.id()))))));
      } else {
        Value value = view.assessment().facts().of(fact.id());
        add(fact, meaning, value, 0, () -> Attribution.ofFact(fact.id(), value, entries), lines);
      }
    }
    Map<Long, CaseReferral> referrals =
        referrals().collect(Collectors.toMap(CaseReferral::sequence, referral -> referral));
    for (KnownEntry entry : inOrderGiven(entries, referrals)) {
      CaseReferral referral = referrals.get(entry.sequence());
      if (referral != null) {
        for (CaseReferral.Answer answer : referral.quotable(review.type())) {
          add(
              answer.field(),
              meaning,
              answer.value(),
              referral.sequenceOf(answer.field()),
              () -> attribution(referral, answer.field().id(), entries),
              lines);
        }
        continue;
      }
      String step = entry.event() instanceof StepDone done ? done.step() : Paper.REFERRAL;
      for (PathwayQuestion question : Paper.questions(step, review.type())) {
        Value value = entry.event().answers().get(question.field().id());
        add(
            question.field(),
            meaning,
            value == null ? new Value.NotKnown() : value.open(),
            entry.sequence(),
            () -> attribution(entry, question.field().id(), entries),
            lines);
      }
    }
    return lines.stream().distinct().toList();
  }

  private Stream<CaseReferral> referrals() {
    return new CaseReferrals(
            Journal.of(view.withoutRestricted().history()).asOf(made), view.frameworks().versions())
        .all().stream().filter(referral -> partOf(referral.entry()).isPresent());
  }

  private Optional<Line> account(CaseReferral referral, List<KnownEntry> entries) {
    return Incident.account(view, review, referral)
        .map(
            account ->
                new Line(
                    account.question().isEmpty() ? "What happened" : account.question(),
                    attribution(referral, account.id(), entries)
                        .after(twoSentences(account.text()))));
  }

  private Attribution attribution(
      CaseReferral referral, String question, List<KnownEntry> entries) {
    return asFact(question, entries)
        .filter(fact -> referral.openedReview())
        .orElseGet(() -> Attribution.of(referral.title(), referral.entry(), question, entries));
  }

  private Attribution attribution(KnownEntry entry, String question, List<KnownEntry> entries) {
    if (entry.event() instanceof StepDone done) {
      String source =
          done.agency()
              .map(agency -> FrameworkNames.agency(view.framework(), agency))
              .orElseGet(() -> view.formatter().step(done.review(), done.step()));
      return Attribution.of(source, entry, question, entries);
    }
    return asFact(question, entries)
        .orElseGet(
            () -> Attribution.of(view.formatter().title(entry.entry()), entry, question, entries));
  }

  private Optional<Attribution> asFact(String question, List<KnownEntry> entries) {
    return view.assessment()
        .facts()
        .recordedValue(question)
        .map(fact -> Attribution.ofFact(question, fact, entries));
  }

  private void add(
      Field field,
      Meaning meaning,
      Value value,
      long sequence,
      Supplier<Attribution> source,
      List<Line> lines) {
    if (field.meaning() == meaning
        && !(value instanceof Value.NotKnown || value instanceof Value.Erased)) {
      lines.add(line(field, sequence, source.get().after(twoSentences(field.displayText(value)))));
    }
  }

  private Line line(Field question, long sequence, String answer) {
    boolean overtaken =
        DeathHistory.overtakes(
            Journal.of(view.history()).asOf(made), view.frameworks(), question, sequence);
    if (!overtaken) {
      return new Line(question.label(), answer);
    }
    boolean anyoneLives =
        SubjectView.all(view).stream().anyMatch(subject -> !subject.member().hasDied());
    return new Line(
        question.label(),
        anyoneLives ? "Before the death: " + answer : "Not recorded since the death");
  }

  private String twoSentences(String answer) {
    String text = unsafe.withholdFrom(answer).replaceAll("[\\s\\p{Cc}]+", " ").strip();
    BreakIterator sentences = BreakIterator.getSentenceInstance(Locale.UK);
    sentences.setText(text);
    int end = 0;
    for (int found = 0; found < 2 && end < text.length(); ) {
      end = sentences.following(end);
      found += text.substring(0, end).matches(".*\\b(Mr|Mrs|Ms|Dr|St|[A-Z])\\. ") ? 0 : 1;
    }
    return end < text.length() && end <= LONGEST_QUOTATION
        ? text.substring(0, end) + "…"
        : shortened(text);
  }

  private static String shortened(String text) {
    if (text.length() <= LONGEST_QUOTATION) {
      return text;
    }
    int space = text.lastIndexOf(' ', LONGEST_QUOTATION);
    return text.substring(0, space > 0 ? space : text.offsetByCodePoints(0, LONGEST_QUOTATION / 2))
        + "…";
  }
}
