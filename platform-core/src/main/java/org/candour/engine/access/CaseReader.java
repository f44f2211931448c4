package org.candour.engine.access;

import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.candour.domain.journal.CommentEvent;
import org.candour.domain.journal.FileEvent;
import org.candour.domain.journal.JournalEntry;
import org.candour.domain.journal.ProgressEvent;
import org.candour.domain.journal.ReturnEvent;
import org.candour.domain.journal.ReviewEvent;
import org.candour.domain.journal.ReviewStepKey;
import org.candour.domain.pathway.Owner;
import org.candour.domain.pathway.ReviewDocument;
import org.candour.domain.pathway.ReviewType;
import org.candour.domain.pathway.Step;
import org.candour.domain.pathway.StepItems;
import org.candour.domain.pathway.TimeLimit;
import org.candour.domain.tenancy.PersonId;
import org.candour.engine.assessment.Assessment;
import org.candour.engine.assessment.CaseFile;
import org.candour.engine.assessment.ReviewAgencies;
import org.candour.engine.assessment.ReviewRoles;
import org.candour.engine.assessment.ReviewStatus;
import org.candour.engine.assessment.StepStatus;
import org.candour.engine.participants.AccessManagementRights;
import org.candour.engine.participants.CaseParticipants;
import org.candour.engine.participants.ContactHandlers;
import org.candour.engine.protections.RestrictedContent;
import org.candour.engine.validation.Authority;
import org.jspecify.annotations.Nullable;

/** One person's roles in a case at present, which determine how much of it they may read. */
final class CaseReader {
  /** Holds no role. It has a space, which no account id can. */
  private static final PersonId LETTER = new PersonId("the reader of a letter");

  private final CaseFile caseFile;
  private final Assessment assessment;
  private final PersonId person;
  private final Optional<String> addressee;
  private final Authority authority;
  private final boolean audits;
  private final boolean onlyLeadsContact;
  private final Set<String> reviews;
  private final Map<String, Boolean> reviewerOf = new HashMap<>();
  private @Nullable Set<Long> sharedDocuments;
  private @Nullable Boolean handlesContacts;
  private @Nullable CarriedEntries carried;

  CaseReader(
      CaseFile caseFile, Assessment assessment, PersonId person, Optional<AccessProfile> profile) {
    this(caseFile, assessment, person, profile, Optional.empty());
  }

  /** Returns the reader of a letter to an agency, who has no other part in the case. */
  static CaseReader ofLetter(CaseFile caseFile, Assessment assessment, String agency) {
    return new CaseReader(caseFile, assessment, LETTER, Optional.empty(), Optional.of(agency));
  }

  private CaseReader(
      CaseFile caseFile,
      Assessment assessment,
      PersonId person,
      Optional<AccessProfile> profile,
      Optional<String> addressee) {
    this.addressee = addressee;
    this.caseFile = caseFile;
    this.assessment = assessment;
    this.person = person;
    this.authority = caseFile.authorityAt(assessment.about());
    this.audits = authority.partnershipWidePost(person).isPresent();
    AccessRules rules = new AccessRules(caseFile, assessment);
    this.onlyLeadsContact = rules.onlyLeadsContact(person);
    this.reviews =
        audits ? Set.of() : rules.reviewsReadBy(profile.orElseGet(() -> rules.profile(person)));
  }

  PersonId person() {
    return person;
  }

  boolean inBusinessUnit() {
    return authority.isBusinessUnit(person);
  }

  /** Whether they belong to the business unit or are the scrutineer. */
  boolean audits() {
    return audits;
  }

  /**
   * Whether they are a full reader of a review.
   *
   * @param review {@link ReviewType#OF_CASE} for what belongs to no single review
   */
  boolean reads(String review) {
    return audits
        || (review.equals(ReviewType.OF_CASE) ? !reviews.isEmpty() : reviews.contains(review));
  }

  CarriedEntries carried() {
    if (carried == null) {
      carried = CarriedEntries.of(caseFile.journal(), assessment, this::reads);
    }
    return carried;
  }

  boolean handlesContacts() {
    if (handlesContacts == null) {
      handlesContacts = contactHandlers().includes(person);
    }
    return handlesContacts;
  }

  private ContactHandlers contactHandlers() {
    return new ContactHandlers(caseFile, assessment, authority);
  }

  boolean managesAccess() {
    return manager().filter(AccessManagementRights::decidesRequests).isPresent();
  }

  private Optional<AccessManagementRights> manager() {
    return authority
        .framework()
        .map(today -> new AccessManagementRights(today, authority, assessment, person));
  }

  boolean represents(String agency) {
    return addressee.isPresent()
        ? addressee.get().equals(agency)
        : !onlyLeadsContact && authority.represents(person, agency);
  }

  boolean wrote(JournalEntry entry) {
    return entry.metadata().by().person().equals(person);
  }

  /** Whether they wrote an entry, or it is part of their agency's return or referral. */
  boolean isSourceOf(long sequence) {
    JournalEntry entry = caseFile.journal().find(sequence).orElseThrow().entry();
    return wrote(entry)
        || PaperSource.agencyOf(entry.event()).filter(this::represents).isPresent()
        || caseFile.journal().stream()
            .anyMatch(
                other ->
                    other.event() instanceof ReviewEvent.ReviewOpened opened
                        && other.metadata().equals(entry.metadata())
                        && represents(opened.agency()));
  }

  /** Whether an entry is one of the {@link SharedDocuments}. */
  boolean isSharedWith(JournalEntry entry) {
    if (audits || !(entry.event() instanceof FileEvent || entry.event() instanceof CommentEvent)) {
      return false;
    }
    if (sharedDocuments == null) {
      sharedDocuments = new SharedDocuments(caseFile, assessment, this).sequences();
    }
    return sharedDocuments.contains(entry.sequence());
  }

  boolean referred(String review) {
    return assessment.review(review).filter(found -> represents(found.agency())).isPresent();
  }

  /** Whether the step has come to them: they owe it, have answered it or may extend it. */
  boolean hasTask(ReviewStatus review, StepStatus step) {
    if (step.byAgency().keySet().stream().anyMatch(this::represents)) {
      return true;
    }
    if (!CaseParticipants.isActive(step)) {
      return false;
    }
    return owns(review, step)
        || canExtend(review, step)
        || ((step.step().items().people().isPresent()
                || step.step().items().isFor(StepItems.ForEach.PROMISE))
            && contactHandlers().isLead(person));
  }

  /** Whether the step is theirs. A step that each agency answers belongs only to those asked. */
  boolean owns(ReviewStatus review, StepStatus step) {
    Owner owner = step.step().owner();
    return owner instanceof Owner.ByAgency
        ? agencies(review).askedFor(step).stream().anyMatch(this::represents)
        : holds(owner, review);
  }

  /** Whether an agency that they speak for has been asked for a return in any review. */
  boolean isAskedForReturn() {
    return assessment.reviews().stream()
        .anyMatch(
            review ->
                review.steps().stream()
                    .filter(step -> step.step().owner() instanceof Owner.ByAgency)
                    .anyMatch(step -> hasTask(review, step)));
  }

  /**
   * The last entry whose family details they are given: their agency's last return, or a later
   * request to search again. Empty if it has sent no return, or owes another.
   */
  Optional<Long> familyGivenUntil() {
    return answeredAt()
        .map(
            returned ->
                new AgencySearches(caseFile.journal(), assessment)
                    .givenUntil(returned, this::represents));
  }

  private Optional<Long> answeredAt() {
    Set<ReviewStepKey> returns = new HashSet<>();
    for (ReviewStatus review : assessment.reviews()) {
      for (StepStatus step : review.steps()) {
        if (step.step() instanceof Step.Obligation duty
            && duty.owner() instanceof Owner.ByAgency
            && review.type().asksForReturn(duty)) {
          if (owesReturn(review, step)) {
            return Optional.empty();
          }
          returns.add(new ReviewStepKey(review.review(), duty.id()));
        }
      }
    }
    return caseFile.journal().stream()
        .filter(JournalEntry::effective)
        .filter(
            entry ->
                entry.event() instanceof ProgressEvent.StepDone done
                    && done.agency().filter(this::represents).isPresent()
                    && returns.contains(new ReviewStepKey(done.review(), done.step())))
        .map(JournalEntry::sequence)
        .max(Long::compare);
  }

  private boolean owesReturn(ReviewStatus review, StepStatus step) {
    return step.state() == StepStatus.State.OPEN
        && agencies(review).askedFor(step).stream()
            .filter(agency -> !step.closed().contains(agency))
            .anyMatch(agency -> represents(agency) && !step.byAgency().containsKey(agency));
  }

  boolean hasTask(ReviewStepKey task) {
    return assessment
        .review(task.review())
        .flatMap(review -> review.step(task.step()).filter(step -> hasTask(review, step)))
        .isPresent();
  }

  /** Returns the restricted text and unsafe addresses that they may not read. */
  RestrictedContent restricted() {
    if (addressee.isPresent()) {
      return RestrictedContent.in(caseFile.journal());
    }
    RestrictedContent hidden =
        RestrictedContent.in(caseFile.journal()).except(this::readsRestricted);
    // Withholding an address from those who typed it would tell them that it is the unsafe one.
    return readsAddresses() ? hidden.exceptAddresses() : hidden.exceptAddressesIn(this::isSourceOf);
  }

  boolean readsAddresses() {
    return reads(ReviewType.OF_CASE) || handlesContacts();
  }

  boolean readsRestricted(ReturnEvent.ReturnRestricted restriction) {
    return audits
        || represents(restriction.agency())
        || decidesOn(new ReviewStepKey(restriction.review(), restriction.step()));
  }

  /** Whether they take a decision that a step's returns are for. The reviewer never does. */
  private boolean decidesOn(ReviewStepKey returns) {
    return !isReviewer(returns.review())
        && assessment
            .review(returns.review())
            .filter(
                review ->
                    decisionsFor(review.type(), returns.step())
                        .anyMatch(decision -> holds(decision.owner(), review)))
            .isPresent();
  }

  /** The decisions from the request up to the one that the returns are needed until. */
  private static Stream<Step> decisionsFor(ReviewType type, String returns) {
    Optional<String> last = type.step(returns).flatMap(step -> step.guard().neededUntil());
    return type.steps().stream()
        .filter(step -> step instanceof Step.Decision && !type.precedes(step.id(), returns))
        .filter(
            step ->
                last.map(id -> id.equals(step.id()) || type.precedes(step.id(), id)).orElse(true));
  }

  /** Whether their body considers the signed-off report at this step. */
  boolean receivesReport(ReviewStatus review, Step step) {
    return ReviewDocument.receivedAt(review.type(), step).isPresent()
        && holds(step.owner(), review);
  }

  /**
   * Whether that is all that has come to them, so that they need not know who the case is about.
   */
  boolean onlyReceivesReport() {
    boolean receives = false;
    for (ReviewStatus review : assessment.reviews()) {
      receives |= review.steps().stream().anyMatch(step -> receivesReport(review, step.step()));
    }
    return receives
        && !handlesContacts()
        && assessment.all().stream()
            .noneMatch(
                review ->
                    referred(review.review())
                        || review.steps().stream()
                            .anyMatch(
                                step ->
                                    hasTask(review, step) && !receivesReport(review, step.step())));
  }

  boolean canExtend(ReviewStatus review, StepStatus step) {
    return step.step().limits().stream()
        .flatMap(TimeLimit::grantors)
        .anyMatch(owner -> holds(owner, review));
  }

  /** Their duties in a review that can be done or have been, other than an agency's returns. */
  Stream<StepStatus> duties(ReviewStatus review) {
    return reachedDuties(review).filter(step -> holds(step.step().owner(), review));
  }

  /** The same for every owner. */
  static Stream<StepStatus> reachedDuties(ReviewStatus review) {
    return review.steps().stream()
        .filter(
            step -> step.state() == StepStatus.State.OPEN || step.state() == StepStatus.State.MET)
        .filter(step -> !(step.step().owner() instanceof Owner.ByAgency));
  }

  /** Whether they have a duty that follows a decision, such as reporting progress to a board. */
  boolean monitorsActions(String reviewId) {
    return assessment.review(reviewId).stream()
        .anyMatch(
            review ->
                PlanReaders.monitoringDuties(review)
                    .anyMatch(duty -> holds(duty.step().owner(), review)));
  }

  boolean ownsAction(String action) {
    return assessment
        .plan()
        .action(action)
        .filter(found -> authority.represents(person, found.agency()))
        .isPresent();
  }

  /**
   * The decisions whose outcome they know: the latest before each notice that was sent to them, the
   * latest before each duty of theirs, and one that was carried into a review that they read.
   */
  Set<String> knownOutcomes(ReviewStatus review) {
    Stream<StepStatus> notices =
        review.steps().stream()
            .filter(step -> step.state() == StepStatus.State.MET)
            .filter(step -> wasNotified(review, step.step()));
    Stream<StepStatus> told =
        Stream.concat(notices, duties(review))
            .flatMap(step -> review.decisionsBefore(step.step()).stream());
    return Stream.concat(told, review.steps().stream().filter(carried()::includes))
        .map(decision -> decision.step().id())
        .collect(Collectors.toUnmodifiableSet());
  }

  private boolean wasNotified(ReviewStatus review, Step step) {
    return step instanceof Step.Obligation notice
        && notice.recipients().stream()
            .filter(this::mayHold)
            .anyMatch(
                told -> new RecipientResolver(caseFile, assessment, review).includes(told, person));
  }

  private ReviewAgencies agencies(ReviewStatus review) {
    return new ReviewAgencies(caseFile, assessment.knownAt(), review);
  }

  private boolean mayHold(Owner owner) {
    return !(onlyLeadsContact && owner.isAgency());
  }

  boolean holds(Owner owner, ReviewStatus review) {
    if (owner instanceof Owner.EachInvolvedAgency) {
      return agencies(review).involved().stream().anyMatch(this::represents);
    }
    return mayHold(owner)
        && caseFile
            .frameworkOf(review)
            .filter(
                version ->
                    owner.isHeldBy(
                        person, authority.day(), authority.seats(version, assessment.facts())))
            .isPresent()
        && new ReviewRoles(caseFile, review).admits(owner, person, authority);
  }

  /** Whether they are the reviewer, who must not read rival quotes or what the review costs. */
  boolean isReviewer(String review) {
    return !audits
        && reviewerOf.computeIfAbsent(
            review,
            id ->
                assessment
                    .review(id)
                    .filter(found -> new ReviewRoles(caseFile, found).isReviewer(person, authority))
                    .isPresent());
  }

  /** Whether the step that appoints the reviewer has come to them. */
  boolean appointsReviewer(String review) {
    return assessment
        .review(review)
        .flatMap(found -> found.type().appointingStep())
        .filter(step -> hasTask(new ReviewStepKey(review, step.id())))
        .isPresent();
  }
}
