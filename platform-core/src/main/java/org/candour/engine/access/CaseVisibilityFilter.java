package org.candour.engine.access;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.candour.domain.criteria.CaseSubject;
import org.candour.domain.journal.ActionEvent;
import org.candour.domain.journal.ActionPlanEvent.ActionAgreed;
import org.candour.domain.journal.JournalEvent;
import org.candour.domain.journal.ReviewStepKey;
import org.candour.domain.pathway.CaseAccessRules;
import org.candour.domain.pathway.ReviewType;
import org.candour.domain.pathway.Step;
import org.candour.domain.rule.Reason;
import org.candour.domain.tenancy.PersonId;
import org.candour.engine.actions.ActionOwners;
import org.candour.engine.assessment.ActionPlan;
import org.candour.engine.assessment.Assessment;
import org.candour.engine.assessment.CaseFile;
import org.candour.engine.assessment.HiddenStep;
import org.candour.engine.assessment.ReviewJournalIndex;
import org.candour.engine.assessment.ReviewStatus;
import org.candour.engine.cases.CaseAssessor;
import org.candour.engine.family.Family;
import org.candour.engine.progress.ReviewName;
import org.candour.engine.protections.RestrictedContent;
import org.candour.engine.validation.Journal;

/**
 * Decides what one person may see of a case that they have access to. Pages, the REST API, search,
 * exports, packs, letters, minutes, emails and webhooks are all built from its result.
 *
 * <p>Four filters apply in turn: outstanding declarations hide everything; {@link BlindSteps} hides
 * the other side of a blind pair; {@link EntryFilter} and {@link AssessmentFilter} apply least
 * disclosure; and {@link AnswerRedactor} applies the framework's own limits on papers, and {@link
 * RestrictedContent} the restrictions and safety warnings.
 *
 * @param now the case at present: a person's current roles also govern a view of the past
 * @param profile the person's profile at that time, if it has already been computed
 */
public record CaseVisibilityFilter(
    CaseFile caseFile, Assessment now, PersonId person, Optional<AccessProfile> profile) {
  /** Explains to a person who is not a full reader why the case is incomplete. */
  public static final Reason LEAST_DISCLOSURE =
      Reason.authority("You can see only the parts of this case that you need for your own tasks.")
          .withRemedy("Ask the business unit if you need to see more.");

  public CaseVisibilityFilter(CaseFile caseFile, Assessment now, PersonId person) {
    this(caseFile, now, person, Optional.empty());
  }

  /** Whether any review has a pair of blind steps that is still incomplete. */
  static boolean hasPendingBlindSteps(Assessment assessment) {
    return assessment.reviews().stream().anyMatch(BlindSteps::pendingIn);
  }

  private CaseReader reader() {
    return new CaseReader(caseFile, now, person, profile);
  }

  /**
   * Filters a case.
   *
   * @param assessment the assessment to filter, which may be of an earlier time
   */
  public VisibleCase of(Assessment assessment) {
    List<CaseAccessRules.Declaration> toDeclare = OutstandingDeclarations.by(person, caseFile, now);
    if (!toDeclare.isEmpty()) {
      return VisibleCase.awaiting(
          toDeclare, assessment, new NameDisclosure(caseFile, assessment, reader()));
    }
    return of(assessment, reader());
  }

  VisibleCase of(Assessment assessment, CaseReader reader) {
    BlindSteps blind = new BlindSteps(reader, assessment);
    List<HiddenStep> unseen = blind.hidden();
    RestrictedContent hidden = reader.restricted();
    if (unseen.isEmpty() && hidden.quotations().isEmpty()) {
      return filter(reader, assessment, caseFile.journal(), unseen);
    }
    CaseFile rest =
        caseFile.withJournal(hidden.withoutQuotations(blind.without(unseen, caseFile.journal())));
    Assessment reassessed =
        new CaseAssessor(rest, assessment.knownAt(), assessment.about()).assess();
    return filter(reader, reassessed.without(unseen), rest.journal(), unseen);
  }

  /**
   * Returns what the person calls each review, by id.
   *
   * @param opensCase whether they can open the case
   */
  public Map<String, String> reviewNames(boolean opensCase) {
    Map<String, String> names = new HashMap<>();
    NameDisclosure disclosure = new NameDisclosure(caseFile, now, reader());
    for (ReviewStatus review : now.all()) {
      names.put(review.review(), disclosure.outsideCase(review).orElse(review.type().name()));
    }
    if (opensCase
        && now.reviews().stream().anyMatch(review -> ReviewName.called(review).isPresent())) {
      of(now)
          .assessment()
          .reviews()
          .forEach(review -> names.put(review.review(), ReviewName.of(review)));
    }
    return names;
  }

  /** Returns the restricted text and unsafe addresses that the person may not read. */
  public RestrictedContent restricted() {
    return reader().restricted();
  }

  /**
   * Returns the whole journal without what is restricted, for a part that is sent to the person.
   */
  public Journal withoutRestricted() {
    return restricted().removeFrom(caseFile.journal());
  }

  private VisibleCase filter(
      CaseReader reader, Assessment assessment, Journal journal, List<HiddenStep> unseen) {
    AnswerRedactor redactor = new AnswerRedactor(caseFile, now, reader);
    EntryFilter entries = new EntryFilter(reader, now, redactor.shared(), journal);
    Set<Long> restricted = redactor.redactedSequenceNumbers(entries.visible());
    RestrictedContent hidden = reader.restricted();
    Journal visible = hidden.removeFrom(redactor.redact(entries.visible(), restricted));
    Set<Long> redacted = union(restricted, entries.redactedSequences());
    hidden.redactedSequences().stream()
        .filter(sequence -> visible.find(sequence).isPresent())
        .forEach(redacted::add);
    Assessment narrowed =
        new AssessmentFilter(caseFile, reader, visible, redactor.shared())
            .apply(
                assessment.redacted(review -> redactor.redact(review, restricted)),
                union(redacted, entries.hiddenSequences()));
    Set<String> limited =
        Stream.concat(
                Stream.of(ReviewType.OF_CASE), now.reviews().stream().map(ReviewStatus::review))
            .filter(review -> !reader.reads(review))
            .collect(Collectors.toUnmodifiableSet());
    List<Reason> withheld = new ArrayList<>(redactor.reasons());
    if (!limited.isEmpty()) {
      withheld.add(LEAST_DISCLOSURE);
    }
    // Anyone else has had the whole case's protections applied, and is left with their own words.
    Journal shown = reader.readsAddresses() ? caseFile.journal().part(visible) : visible;
    return new VisibleCase(
        narrowed,
        shown,
        unseen,
        withheld,
        redacted,
        redactor.papers().stream()
            .filter(paper -> narrowed.review(paper.review()).isPresent())
            .toList(),
        List.of(),
        limited,
        family(reader, assessment));
  }

  private Family family(CaseReader reader, Assessment assessment) {
    if (reader.reads(ReviewType.OF_CASE) || reader.handlesContacts()) {
      return Family.of(
          reader.restricted().withoutQuotations(caseFile.journal()), assessment.knownAt());
    }
    return reader.isAskedForReturn()
        ? new DeathsForAgency(caseFile, reader, assessment)
            .addTo(new FamilyForAgency(caseFile, reader).family())
        : Family.unknown();
  }

  private static Set<Long> union(Set<Long> some, Set<Long> others) {
    Set<Long> all = new HashSet<>(some);
    all.addAll(others);
    return all;
  }

  /**
   * The names of the subject and their family, without which a full reader or an agency that is
   * asked for a return cannot tell whether they have a conflict of interest. They are the only
   * personal data shown before the declarations.
   */
  public List<String> namesForDeclaration() {
    CaseReader reader = reader();
    if (!reader.reads(ReviewType.OF_CASE) && !reader.isAskedForReturn()) {
      return List.of();
    }
    return Stream.concat(
            CaseSubject.of(now.facts()).everyone().stream()
                .flatMap(subject -> subject.names().stream()),
            family(reader, now).members().stream().flatMap(relative -> relative.name().stream()))
        .distinct()
        .toList();
  }

  /**
   * Whether the person only supplies information: they are asked for a return, and read no review.
   */
  public boolean onlySuppliesInformation() {
    CaseReader reader = reader();
    return !reader.reads(ReviewType.OF_CASE) && reader.isAskedForReturn();
  }

  /** Whether the person may see and record contact with the family and practitioners. */
  public boolean handlesContacts() {
    return reader().handlesContacts();
  }

  /** Returns a test of whether the person reads what agencies send in a step, unless restricted. */
  public Predicate<ReviewStepKey> readsReturns() {
    CaseReader reader = reader();
    AnswerRedactor redactor = new AnswerRedactor(caseFile, now, reader);
    return step ->
        (reader.reads(step.review()) || reader.carried().returns().contains(step))
            && !redactor.hides(step);
  }

  /** Whether the person is a full reader of a review. They may still have to make declarations. */
  public boolean reads(String review) {
    return reader().reads(review);
  }

  /**
   * The plan for a person who can open the case. Actions are listed and sent on without a label, so
   * even a full reader gets them without restricted words.
   */
  public ActionPlan shareablePlan() {
    VisibleCase visible = of(now);
    ActionPlan seen = visible.assessment().plan();
    RestrictedContent restricted = RestrictedContent.in(caseFile.journal());
    if (restricted.quotations().isEmpty() || !reads(ReviewType.OF_CASE)) {
      return seen;
    }
    ActionPlan withheld =
        ActionPlan.of(restricted.withoutQuotations(visible.journal()).asOf(now.knownAt()).known());
    return new ActionPlan(
        seen.recommendations().stream()
            .map(made -> withheld.recommendation(made.recommendation()).orElse(made))
            .toList(),
        seen.actions().stream()
            .map(action -> withheld.action(action.action()).orElse(action))
            .toList());
  }

  /**
   * The actions for a person who cannot open the case, or has yet to make their declarations: those
   * that they own, unless these derive from a step that is blind to them.
   */
  public ActionPlan ownActions() {
    CaseReader reader = reader();
    BlindSteps blind = new BlindSteps(reader, now);
    Journal journal =
        reader.restricted().withoutQuotations(blind.without(blind.hidden(), caseFile.journal()));
    ActionPlan plan =
        now.plan().isEmpty() ? now.plan() : ActionPlan.of(journal.asOf(now.knownAt()).known());
    ActionOwners owners = ActionOwners.of(caseFile, caseFile.authorityAt(now.about()));
    return new ActionPlan(
        List.of(),
        plan.actions().stream().filter(action -> owners.includes(person, action)).toList());
  }

  /**
   * The reasons for a refusal, as the person may be told them. The engine explains a refusal from
   * the whole case, so a refused command could otherwise reveal a decision or another agency's
   * return.
   */
  public List<Reason> refusal(List<JournalEvent> attempted, List<Reason> reasons) {
    VisibleCase visible = of(now);
    if (attempted.stream().noneMatch(event -> isOutOfSight(event, visible))) {
      return reasons;
    }
    List<Reason> aboutRole =
        reasons.stream().filter(reason -> reason.kind() == Reason.Kind.AUTHORITY).toList();
    return aboutRole.isEmpty() ? List.of(LEAST_DISCLOSURE) : aboutRole;
  }

  private boolean isOutOfSight(JournalEvent event, VisibleCase visible) {
    if (!visible.toDeclare().isEmpty()) {
      return false; // only declarations get this far
    }
    Optional<Long> amended = ReviewJournalIndex.targetEntry(event);
    if (amended.isPresent()) {
      long sequence = amended.get();
      return caseFile.journal().stream().anyMatch(entry -> entry.sequence() == sequence)
          && visible.journal().stream().noneMatch(entry -> entry.sequence() == sequence);
    }
    if (event instanceof ActionEvent update && !(event instanceof ActionAgreed)) {
      return now.plan().action(update.action()).isPresent()
          && visible.assessment().plan().action(update.action()).isEmpty();
    }
    return ReviewStepKey.from(event)
        .filter(step -> has(now, step) && !has(visible.assessment(), step))
        .isPresent();
  }

  private static boolean has(Assessment assessment, ReviewStepKey step) {
    return assessment.step(step.review(), step.step()).isPresent();
  }

  /**
   * Whether the person takes part in an agenda item: as a full reader, or by receiving its report.
   * A reviewer takes no part in one about the quotes or the costs.
   */
  public boolean considers(String review, String step) {
    CaseReader reader = reader();
    if (now.stepDefinition(review, step).filter(Step::concernsCosts).isPresent()
        && reader.isReviewer(review)) {
      return false;
    }

    return reader.reads(review)
        || now.review(review)
            .flatMap(
                found -> found.type().step(step).filter(item -> reader.receivesReport(found, item)))
            .isPresent();
  }
}
