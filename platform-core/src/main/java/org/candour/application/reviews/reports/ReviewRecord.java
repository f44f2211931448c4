package org.candour.application.reviews.reports;

import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Stream;
import org.candour.application.cases.CaseView;
import org.candour.application.cases.family.ChronologyEvent;
import org.candour.application.cases.papers.EventOrder;
import org.candour.application.common.request.CommandContext;
import org.candour.application.people.organisations.ReferrerListing;
import org.candour.domain.criteria.Value;
import org.candour.domain.form.FieldKind;
import org.candour.domain.journal.DecisionEvent;
import org.candour.domain.journal.Disagreement;
import org.candour.domain.journal.EntryFlag;
import org.candour.domain.journal.JournalEntry;
import org.candour.domain.journal.JournalEvent;
import org.candour.domain.journal.ReviewStepKey;
import org.candour.domain.pathway.ReportTemplate;
import org.candour.domain.rule.Sentence;
import org.candour.domain.tenancy.PersonId;
import org.candour.domain.tenancy.PersonNames;
import org.candour.domain.time.LondonTime;
import org.candour.engine.assessment.ActionPlan;
import org.candour.engine.assessment.DeathHistory;
import org.candour.engine.assessment.ReviewStatus;
import org.candour.engine.assessment.StepStatus;
import org.candour.engine.family.Family;
import org.candour.engine.people.Directory;
import org.candour.engine.protections.RestrictedContent;
import org.candour.engine.referrals.CaseReferral;
import org.candour.engine.referrals.CaseReferrals;
import org.candour.engine.reports.ReviewAnswer;
import org.candour.engine.reports.ReviewAnswers;
import org.candour.engine.text.FrameworkNames;
import org.candour.engine.validation.Journal;
import org.candour.engine.validation.KnownEntry;

/** The answers and attendance of one review, with corrections applied, for reports and letters. */
public final class ReviewRecord {

  private final CaseView view;
  private final ReviewStatus review;
  private final Journal journal;
  private final Family family;
  private final ReviewAnswers answers;
  private final Function<CaseReferral, String> referrer;
  private final EventOrder eventOrder;

  /**
   * Reads a review as it was at an entry.
   *
   * @param view the case as assessed at that entry
   * @param wholeCase whether it has the referrals of the case's other reviews
   * @param directory where to find the organisation that sent a referral; empty to credit the
   *     agency that the referral gave
   */
  ReviewRecord(
      CaseView view,
      ReviewStatus review,
      long lastEntry,
      boolean wholeCase,
      Optional<Directory> directory,
      EventOrder eventOrder) {
    this(
        view,
        review,
        lastEntry,
        wholeCase,
        referral -> referrer(view, directory, referral),
        eventOrder);
  }

  private ReviewRecord(
      CaseView view,
      ReviewStatus review,
      long lastEntry,
      boolean wholeCase,
      Function<CaseReferral, String> referrer,
      EventOrder eventOrder) {
    this.eventOrder = eventOrder;
    this.referrer = referrer;
    this.view = view;
    this.review = review;
    List<JournalEntry> recorded =
        view.history().stream().filter(entry -> entry.sequence() <= lastEntry).toList();
    // A later restriction leaves a mark, so that a submitted report does not change silently.
    this.journal =
        RestrictedContent.in(view.history())
            .markIn(RestrictedContent.in(recorded).removeFrom(recorded));
    this.family =
        Family.of(journal, Instant.MAX).withFacts(view.assessment().facts(), view.framework());
    this.answers =
        new ReviewAnswers(
            view.framework(),
            view.assessment().facts(),
            review,
            new CaseReferrals(journal, view.frameworks().versions()),
            wholeCase);
  }

  /** Reads a review as it is now. */
  public static ReviewRecord current(CaseView view, ReviewStatus review) {
    return new ReviewRecord(
        view,
        review,
        Long.MAX_VALUE,
        true,
        referral -> referral.sender(view.framework().register()),
        EventOrder.BY_TIME);
  }

  EventOrder eventOrder() {
    return eventOrder;
  }

  CaseView view() {
    return view;
  }

  /** Names each agency that referred the case, or the organisation if it is not listed. */
  List<String> referrers() {
    if (!answers.wholeCase() || answers.referrals().isEmpty()) {
      return List.of(view.referrerName(review));
    }
    return answers.referrals().stream().map(referrer).distinct().toList();
  }

  private static String referrer(
      CaseView view, Optional<Directory> directory, CaseReferral referral) {
    String sender =
        directory
            .flatMap(
                listed ->
                    ReferrerListing.organisationOf(
                        listed,
                        view.framework(),
                        referral.agency(),
                        referral.answers(),
                        referral.entry().entry().metadata().recorded()))
            .orElse(referral.agency());
    return sender.isEmpty() ? referral.from() : view.framework().register().agencyName(sender);
  }

  Journal journal() {
    return journal;
  }

  Family family() {
    return family;
  }

  ReviewStatus review() {
    return review;
  }

  /** Returns the recommendations and actions, without any restricted answer that they repeat. */
  ActionPlan plan() {
    return ActionPlan.of(journal.known());
  }

  ReviewAnswers answers() {
    return answers;
  }

  /** Returns the answers to a step's own questions, which leaves out any reason for a departure. */
  public List<ReviewAnswer> answers(StepStatus step) {
    return answers.of(step).toList();
  }

  /** Returns the reason given for not following the procedure, unless it is erased or withheld. */
  public Optional<String> departure(StepStatus step) {
    return answers
        .completion(step)
        .filter(known -> known.entry().verdict().has(EntryFlag.Kind.OVERRIDDEN))
        .map(known -> known.event().answers().get(CommandContext.WHY))
        .map(Value::open)
        .filter(Value.Text.class::isInstance)
        .map(reason -> withoutRestricted(reason.displayText()));
  }

  /** Says who voted against a decision that was still made, and why. */
  public Optional<String> dissent(StepStatus step) {
    return answers.completion(step).map(KnownEntry::event).flatMap(this::dissent);
  }

  /** Names those who voted against a decision that was still made, each with their agency. */
  Optional<String> dissenters(StepStatus step) {
    List<String> against =
        answers.completion(step).map(KnownEntry::event).stream()
            .flatMap(
                decision ->
                    new Disagreement(decision.answers(), decision.basedOnSitting())
                        .dissenters().stream()
                            .map(person -> personName(person) + agencyAt(decision, person)))
            .toList();
    return against.isEmpty() ? Optional.empty() : Optional.of(Sentence.and(against));
  }

  /** Returns why those who voted against a decision did so. */
  Optional<String> dissentReasons(StepStatus step) {
    return dissenters(step)
        .flatMap(names -> answers.completion(step))
        .map(known -> known.event().answers().get(DecisionEvent.DISSENT))
        .map(given -> withoutRestricted(given.displayText()));
  }

  private String agencyAt(JournalEvent decision, PersonId person) {
    return decision.basedOnSitting().stream()
        .flatMap(meeting -> meeting.present().stream())
        .filter(attendee -> attendee.person().equals(person))
        .flatMap(attendee -> attendee.agency().stream())
        .findFirst()
        .map(agency -> " (" + agencyName(agency) + ")")
        .orElse("");
  }

  private Optional<String> dissenters(JournalEvent decision) {
    Disagreement votes = new Disagreement(decision.answers(), decision.basedOnSitting());
    List<String> against = votes.dissenters().stream().map(this::personName).toList();
    return against.isEmpty() ? Optional.empty() : Optional.of(Sentence.and(against));
  }

  private Optional<String> dissent(JournalEvent decision) {
    Value given = decision.answers().get(DecisionEvent.DISSENT);
    String reasons = given == null ? "" : ": " + withoutRestricted(given.displayText());
    return dissenters(decision).map(names -> names + reasons);
  }

  /** Returns the recipient's own references for the case: one for each notice that has one. */
  public Optional<String> recipientReference(ReportTemplate template) {
    return recipientReference(template, true);
  }

  Optional<String> recipientReference(ReportTemplate template, boolean ofEachNotice) {
    Stream<ReviewAnswer> ofNotices =
        review.steps().stream()
            .filter(step -> ofEachNotice)
            .filter(
                step ->
                    step.step().tellsNationalPanel()
                        && template.drawsOn(review.type(), step.step().id()))
            .flatMap(this::notices)
            .flatMap(answers::of);
    List<String> references =
        template.referenceQuestion().stream()
            .flatMap(
                id ->
                    Stream.concat(
                        ofNotices.filter(answer -> answer.field().id().equals(id)),
                        answers.to(id, template)))
            .filter(answer -> answer.value().open() instanceof Value.Text)
            .map(ReviewAnswer::text)
            .distinct()
            .limit(ofEachNotice ? Long.MAX_VALUE : 1)
            .toList();
    return references.isEmpty() ? Optional.empty() : Optional.of(Sentence.and(references));
  }

  /**
   * Returns each time that a step was owed. If it is also a duty of the case, that one says for
   * whom.
   */
  Stream<StepStatus> notices(StepStatus step) {
    return step.step()
        .sameAs()
        .flatMap(id -> view.assessment().caseDuties().flatMap(duties -> duties.step(id)))
        .filter(duty -> duty.firstOccurrence().met().isPresent())
        .orElse(step)
        .occurrences();
  }

  /** Whether a later death has overtaken an answer. */
  boolean isOvertaken(ReviewAnswer answer) {
    return DeathHistory.overtakes(journal, view.frameworks(), answer.field(), answer.sequence());
  }

  /** Returns the events that agencies marked as key in their chronologies, in date order. */
  List<ChronologyEvent> keyEvents(ReportTemplate template) {
    return eventOrder.sort(
        chronologies(template)
            .flatMap(ReviewRecord::events)
            .filter(ChronologyEvent::isKey)
            .toList());
  }

  /**
   * Returns every event in the chronologies, in date order, by an id that holds no personal text.
   */
  Map<String, ChronologyEvent> events(ReportTemplate template) {
    List<Map.Entry<String, ChronologyEvent>> found = new ArrayList<>();
    for (ReviewAnswer answer : chronologies(template).toList()) {
      List<ChronologyEvent> rows = events(answer).toList();
      for (int row = 0; row < rows.size(); row++) {
        found.add(
            Map.entry(answer.sequence() + "-" + answer.field().id() + "-" + row, rows.get(row)));
      }
    }

    Map<String, ChronologyEvent> byId = new LinkedHashMap<>();
    eventOrder
        .sort(found, Map.Entry::getValue)
        .forEach(event -> byId.put(event.getKey(), event.getValue()));
    return byId;
  }

  /**
   * Returns them in the order in which they were sent, which settles ties as it does in the case
   * and its packs. An earlier layout takes the agencies by name.
   */
  private Stream<ReviewAnswer> chronologies(ReportTemplate template) {
    Stream<ReviewAnswer> all =
        answers.quotable(template).filter(answer -> answer.field().kind() == FieldKind.CHRONOLOGY);
    return eventOrder == EventOrder.BY_TIME
        ? all.sorted(Comparator.comparingLong(ReviewAnswer::sequence))
        : all;
  }

  private static Stream<ChronologyEvent> events(ReviewAnswer chronology) {
    return chronology.value().open() instanceof Value.Rows table
        ? table.rows().stream()
            .map(row -> new ChronologyEvent("", chronology.source(), chronology.field(), row))
        : Stream.empty();
  }

  /** Returns the stages of the disagreement that a step is in, or that its decision settled. */
  public List<DisagreementAccount> disagreements(StepStatus step) {
    if (step.escalationPosition().isEmpty()) {
      return List.of();
    }
    Optional<ReviewStepKey> key = Optional.of(new ReviewStepKey(review.review(), step.step().id()));
    List<DisagreementAccount> stages = new ArrayList<>();
    for (KnownEntry entry : journal.active().toList()) {
      if (ReviewStepKey.from(entry.event()).equals(key)) {
        if (entry.event() instanceof DecisionEvent.DisagreementRaised) {
          stages.clear();
        }
        Disagreement.in(entry.event()).ifPresent(found -> stages.add(account(step, entry, found)));
      }
    }
    return stages;
  }

  private DisagreementAccount account(StepStatus step, KnownEntry entry, Disagreement found) {
    String on = " on " + LondonTime.format(entry.happened().day());
    String withoutMeeting =
        entry.event() instanceof DecisionEvent.DisagreementRaised
            ? "A disagreement was recorded"
            : "The disagreement was escalated";
    return new DisagreementAccount(
        found,
        entry.happened().day(),
        found
            .sitting()
            .map(sitting -> FrameworkNames.body(view.framework(), sitting.body()))
            .map(body -> body + " met" + on + " and did not agree.")
            .orElse(withoutMeeting + on + "."),
        found.option().map(id -> view.formatter().choice(review.review(), step.step().id(), id)),
        found.dissenters().stream().map(this::personName).toList(),
        found.reasons().map(given -> withoutRestricted(given.displayText())).orElse(""));
  }

  /** Returns text that a member gave, without any restricted answer that it repeats. */
  private String withoutRestricted(String text) {
    return RestrictedContent.in(view.history()).words().withholdFrom(text);
  }

  String agencyName(String agency) {
    return view.framework().register().agencyName(agency);
  }

  String personName(PersonId person) {
    return PersonNames.nameOf(view.names(), person);
  }
}
