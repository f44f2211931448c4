package org.candour.engine.reports;

import java.util.Comparator;
import java.util.HashMap;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.candour.domain.criteria.Facts;
import org.candour.domain.criteria.Meaning;
import org.candour.domain.criteria.Value;
import org.candour.domain.form.Field;
import org.candour.domain.form.FieldKind;
import org.candour.domain.form.PathwayQuestion;
import org.candour.domain.framework.Framework;
import org.candour.domain.journal.CorrectionEvent;
import org.candour.domain.journal.ProgressEvent;
import org.candour.domain.journal.ReviewStepKey;
import org.candour.domain.journal.Sitting;
import org.candour.domain.pathway.Owner;
import org.candour.domain.pathway.ReportTemplate;
import org.candour.domain.pathway.ReviewType;
import org.candour.domain.pathway.Step;
import org.candour.engine.assessment.AgencyReturn;
import org.candour.engine.assessment.ReviewStatus;
import org.candour.engine.assessment.StepStatus;
import org.candour.engine.referrals.CaseReferral;
import org.candour.engine.referrals.CaseReferrals;
import org.candour.engine.validation.Journal;
import org.candour.engine.validation.KnownEntry;

/**
 * The answers that a journal holds for one review, with corrections applied. A report asks for them
 * hundreds of times, so each is read only once. An instance is for one thread.
 */
public final class ReviewAnswers {
  private final Framework framework;
  private final Facts facts;
  private final ReviewStatus review;
  private final Journal journal;
  private final List<CaseReferral> referrals;
  private final boolean wholeCase;
  private final List<KnownEntry> corrections;
  private final IdentityHashMap<CaseReferral, List<ReviewAnswer>> byReferral =
      new IdentityHashMap<>();
  private final IdentityHashMap<StepStatus, List<ReviewAnswer>> byStep = new IdentityHashMap<>();
  private final IdentityHashMap<ReportTemplate, List<ReviewAnswer>> quotable =
      new IdentityHashMap<>();

  /**
   * Reads a review's answers from the journal of these referrals.
   *
   * @param wholeCase false for a report that was submitted when it quoted only its own review's
   *     referrals, with the family's addresses
   */
  public ReviewAnswers(
      Framework framework,
      Facts facts,
      ReviewStatus review,
      CaseReferrals referrals,
      boolean wholeCase) {
    this.framework = framework;
    this.facts = facts;
    this.review = review;
    this.journal = referrals.journal();
    this.referrals = wholeCase ? referrals.all() : referrals.filedUnder(review.review());
    this.wholeCase = wholeCase;
    this.corrections = journal.activeEntries(CorrectionEvent.Corrected.class).toList();
  }

  public Framework framework() {
    return framework;
  }

  public Facts facts() {
    return facts;
  }

  public ReviewStatus review() {
    return review;
  }

  public List<CaseReferral> referrals() {
    return referrals;
  }

  /** Whether it has the referrals of the case's other reviews. */
  public boolean wholeCase() {
    return wholeCase;
  }

  /**
   * Returns every answer that the review's report may quote: the referral's, then each step's up to
   * the decision. Drafted text, key events and the editor's sources all come from here.
   */
  public Stream<ReviewAnswer> quotable(ReportTemplate template) {
    return quotable.computeIfAbsent(template, unread -> readQuotable(unread).toList()).stream();
  }

  private Stream<ReviewAnswer> readQuotable(ReportTemplate template) {
    return Stream.concat(
        referrals.stream().flatMap(this::ofReferral),
        review.steps().stream()
            .filter(step -> template.drawsOn(review.type(), step.step().id()))
            .flatMap(this::of));
  }

  /**
   * Returns the value of a fact and further referrals' accounts of it, or else every quotable
   * answer to a question.
   */
  public Stream<ReviewAnswer> to(String id, ReportTemplate template) {
    Field fact = framework.facts().get(id);
    Stream<ReviewAnswer> given =
        fact == null
            ? quotable(template)
            : Stream.concat(
                facts
                    .recordedValue(id)
                    .or(
                        () ->
                            facts.bySubject().values().stream()
                                .map(own -> own.of(id))
                                .filter(own -> !(own instanceof Value.NotKnown))
                                .findFirst())
                    .stream()
                    .map(value -> new ReviewAnswer(fact, value, ReviewAnswer.Origin.FACT, "", 0)),
                referrals.stream()
                    .filter(referral -> !referral.opened(review))
                    .flatMap(this::ofReferral)
                    .filter(ReviewAnswer::isNarrative));
    Predicate<ReviewAnswer> inOtherWords = answersInOtherWords(id);
    return given.filter(
        answer ->
            answer.origin() != ReviewAnswer.Origin.REFERRAL_NOTE
                && (answer.field().id().equals(id) || inOtherWords.test(answer)));
  }

  /** Whether a referral for another type of review gives what this one's form asks for. */
  private Predicate<ReviewAnswer> answersInOtherWords(String id) {
    ReviewType.Referral form = review.type().referral();
    List<Field> asked =
        Stream.concat(
                form.questions().stream().map(PathwayQuestion::field),
                form.facts().stream().map(framework.facts()::get))
            .toList();
    List<Field> wanted = asked.stream().filter(own -> own.id().equals(id)).toList();
    return answer ->
        wholeCase
            && answer.origin() == ReviewAnswer.Origin.REFERRAL
            && wanted.stream().anyMatch(own -> CaseReferral.asksTheSame(own, answer.field()))
            && asked.stream().noneMatch(own -> own.id().equals(answer.field().id()));
  }

  /** Returns the answers that a section is drafted from. */
  public List<ReviewAnswer> in(ReportTemplate.Section section, ReportTemplate template) {
    return section.answers().stream().flatMap(id -> to(id, template)).toList();
  }

  /** Returns the answers to a step's own questions, which leaves out any reason for a departure. */
  public Stream<ReviewAnswer> of(StepStatus status) {
    return byStep.computeIfAbsent(status, unread -> read(unread).toList()).stream();
  }

  private Stream<ReviewAnswer> read(StepStatus status) {
    Step step = status.step();
    if (step.owner() instanceof Owner.ByAgency) {
      Map<String, KnownEntry> returns = latestReturns(step);
      return status.byAgency().keySet().stream()
          .sorted(Comparator.comparing(this::agencyName))
          .flatMap(
              agency ->
                  Stream.ofNullable(returns.get(agency))
                      .flatMap(
                          sent ->
                              answers(
                                  step.questions(),
                                  sent,
                                  ReviewAnswer.Origin.AGENCY,
                                  agencyName(agency))));
    }
    ReviewAnswer.Origin origin =
        step instanceof Step.Obligation
            ? ReviewAnswer.Origin.OTHER_STEP
            : ReviewAnswer.Origin.DECISION;
    return completion(status).stream()
        .flatMap(entry -> answers(step.questions(), entry, origin, step.name()));
  }

  /** Returns the entry that completed a step. */
  public Optional<KnownEntry> completion(StepStatus step) {
    return step.sequence().flatMap(journal::find).filter(KnownEntry::isActive);
  }

  /** Returns the meetings that considered a step, including any that could not agree. */
  public Stream<Sitting> meetings(StepStatus step) {
    ReviewStepKey key = new ReviewStepKey(review.review(), step.step().id());
    return journal
        .active()
        .map(KnownEntry::event)
        .filter(event -> ReviewStepKey.from(event).equals(Optional.of(key)))
        .flatMap(event -> event.basedOnSitting().stream());
  }

  private Stream<ReviewAnswer> ofReferral(CaseReferral referral) {
    return byReferral.computeIfAbsent(referral, unread -> readReferral(unread).toList()).stream();
  }

  /** A lone referral needs no name. */
  private Stream<ReviewAnswer> readReferral(CaseReferral referral) {
    boolean alone =
        referral.openedReview() && referrals.stream().filter(other -> !other.isNote()).count() == 1;
    String title = wholeCase ? referral.title() : "Referral from " + referral.from();
    ReviewAnswer.Origin origin =
        referral.isNote() ? ReviewAnswer.Origin.REFERRAL_NOTE : ReviewAnswer.Origin.REFERRAL;
    return referral.quotable(review.type()).stream()
        .map(
            answer ->
                new ReviewAnswer(
                    wholeCase ? answer.field().withoutAddresses() : answer.field(),
                    answer.value(),
                    origin,
                    alone ? "Referral" : title,
                    referral.sequenceOf(answer.field())))
        .filter(answer -> !answer.text().isEmpty());
  }

  private static Stream<ReviewAnswer> answers(
      List<PathwayQuestion> questions,
      KnownEntry entry,
      ReviewAnswer.Origin origin,
      String source) {
    return questions.stream()
        .map(PathwayQuestion::field)
        .flatMap(
            field ->
                Stream.ofNullable(entry.event().answers().get(field.id()))
                    .map(value -> new ReviewAnswer(field, value, origin, source, entry.sequence())))
        .filter(answer -> !answer.text().isEmpty());
  }

  /** Returns each agency's latest return in a step, by the agency's id. */
  private Map<String, KnownEntry> latestReturns(Step step) {
    Map<String, KnownEntry> returns = new HashMap<>();
    for (KnownEntry entry : journal.active().toList()) {
      if (entry.event() instanceof ProgressEvent.StepDone done
          && done.review().equals(review.review())
          && done.step().equals(step.id())) {
        done.agency().ifPresent(agency -> returns.put(agency, entry));
      }
    }
    return returns;
  }

  private String agencyName(String agency) {
    return framework.register().agencyName(agency);
  }

  /** Returns the answers that a section's drafted text copies. */
  public List<ReviewAnswer> copiedInto(ReportTemplate.Section section, ReportTemplate template) {
    Stream<ReviewAnswer> accounts =
        section.shows().contains(ReportTemplate.Listing.AGENCIES)
            ? involvement(template).stream()
                .filter(answer -> !template.draftsFrom(answer.field().id()))
            : Stream.empty();
    return Stream.concat(in(section, template).stream().filter(ReviewAnswer::isNarrative), accounts)
        .toList();
  }

  /** Returns each return's account of its involvement, or else its first narrative. */
  public List<ReviewAnswer> involvement(ReportTemplate template) {
    ReviewType type = review.type();
    return type.steps().stream()
        .filter(step -> type.asksForReturn(step) && template.drawsOn(type, step.id()))
        .flatMap(step -> step.questions().stream())
        .map(PathwayQuestion::field)
        .filter(field -> field.kind() == FieldKind.NARRATIVE)
        .min(Comparator.comparing(field -> field.meaning() != Meaning.INVOLVEMENT))
        .stream()
        .flatMap(field -> to(field.id(), template))
        .filter(ReviewAnswer::fromAgency)
        .toList();
  }

  /**
   * Returns the answers about parallel proceedings that no section is drafted from, and then the
   * business unit's updates.
   */
  public List<ReviewAnswer> proceedings(ReportTemplate template) {
    Stream<ReviewAnswer> answers =
        Stream.concat(framework.facts().values().stream(), review.type().questions())
            .filter(
                field ->
                    field.meaning() == Meaning.PROCEEDINGS && field.kind().is(Meaning.Shape.TEXT))
            .map(Field::id)
            .distinct()
            .filter(id -> !template.draftsFrom(id))
            .flatMap(id -> to(id, template));
    return Stream.concat(
            answers, ProceedingsUpdate.in(journal).stream().map(ProceedingsUpdate::asAnswer))
        .toList();
  }

  /** Returns the typed statements about the present that a section prints apart from its text. */
  public List<ReviewAnswer> statementsIn(ReportTemplate.Section section, ReportTemplate template) {
    Stream<ReviewAnswer> lines =
        in(section, template).stream()
            .filter(answer -> answer.isAboutPresent() && answer.field().kind() == FieldKind.TEXT);
    return section.shows().contains(ReportTemplate.Listing.CASE_DETAILS)
        ? Stream.concat(proceedings(template).stream(), lines).toList()
        : lines.toList();
  }

  /** Returns the returns that were asked for in the steps that a report draws on. */
  public List<AgencyReturn> returns(ReportTemplate template) {
    ReviewType type = review.type();
    return review.steps().stream()
        .filter(step -> type.asksForReturn(step.step()) && template.drawsOn(type, step.step().id()))
        .flatMap(step -> AgencyReturn.of(review, step).stream())
        .filter(asked -> asked.status() != AgencyReturn.Status.NOT_REQUESTED)
        .toList();
  }

  /** Returns what agencies have added to the returns that a report draws on. */
  public List<LaterReply> laterReplies(ReportTemplate template) {
    return returns(template).stream()
        .flatMap(sent -> LaterReply.about(sent, agencyName(sent.agency()), journal))
        .toList();
  }

  /** Returns where and when an answer was given. */
  public Attribution attribution(ReviewAnswer answer) {
    String id = answer.field().id();
    return referrals.stream()
        .map(CaseReferral::entry)
        .filter(entry -> entry.sequence() == answer.sequence())
        .findFirst()
        .or(() -> journal.find(answer.sequence()))
        .map(entry -> Attribution.of(answer.source(), entry, id, corrections))
        .orElseGet(() -> Attribution.ofFact(id, answer.value(), journal.known()));
  }
}
