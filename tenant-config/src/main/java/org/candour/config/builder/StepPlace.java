package org.candour.config.builder;

import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.candour.config.UploadContext;
import org.candour.config.form.EditablePolicy;
import org.candour.config.form.ParsedDraft;
import org.candour.config.form.PolicyFormSubmission;
import org.candour.config.pathway.IdleSettings;
import org.candour.config.pathway.PathwayGraph;
import org.candour.config.pathway.StepType;
import org.candour.config.review.StatutorySteps;
import org.candour.config.tree.PolicyNode;
import org.candour.config.tree.PolicyPath;
import org.candour.domain.framework.Framework;
import org.candour.domain.pathway.Owner;
import org.candour.domain.pathway.ReviewDocument;
import org.candour.domain.pathway.ReviewType;
import org.candour.domain.pathway.ScrutinyRules;
import org.candour.domain.pathway.Step;
import org.candour.domain.pathway.StepItems;
import org.candour.domain.rule.Sentence;

/** A place in a pathway, and what a step can work with there. */
public final class StepPlace {
  /** The fields that give a new step's type and place. */
  public static final String TYPE = "type";

  public static final String FOLLOWS = "follows";
  public static final String PRECEDES = "precedes";

  /** Stands for a step that is not in the policy yet. No real step has this id. */
  private static final String NEW_STEP = "new step";

  final EditablePolicy policy;
  final PolicyPath stepsPath;
  final StepOrder order;

  /** The links to the steps above. */
  final List<String> after;

  /** The ids of the steps below. */
  final List<String> before;

  private StepPlace(
      EditablePolicy policy, PolicyPath stepsPath, List<String> after, List<String> before) {
    this.policy = policy;
    this.stepsPath = stepsPath;
    this.order = StepOrder.asDrawn(policy, stepsPath);
    this.after = after.stream().filter(link -> order.steps().has(StepOrder.stepOf(link))).toList();
    this.before = before.stream().filter(order.steps()::has).toList();
  }

  /** Returns the place that was chosen for a new step. */
  public static StepPlace chosen(
      EditablePolicy policy, PolicyPath stepsPath, PolicyFormSubmission choice) {
    return new StepPlace(policy, stepsPath, choice.all(FOLLOWS), choice.all(PRECEDES));
  }

  /** Returns the place of an existing step. */
  static StepPlace of(EditablePolicy policy, PolicyPath step) {
    List<String> after = new StepOrder(policy.at(step.parent())).needed(step.key());
    return new StepPlace(policy, step.parent(), after, List.of());
  }

  /** Returns the review type; empty if errors in the draft stop it being read. */
  Optional<ReviewType> review() {
    return reviewIn(policy.framework());
  }

  private Optional<ReviewType> reviewIn(Optional<Framework> framework) {
    return framework.stream()
        .flatMap(read -> read.pathways().stream())
        .filter(review -> PathwayGraph.stepsPath(review).equals(stepsPath.text()))
        .findFirst();
  }

  /** Returns the first setting without effect that an edit adds to this pathway. */
  Optional<IdleSettings.Finding> idleSettingAdded(String edited) {
    List<IdleSettings.Finding> known = idleSettings(review()).toList();
    return idleSettings(
            reviewIn(ParsedDraft.of(edited, UploadContext.unknown()).lenientFramework()))
        .filter(finding -> known.stream().noneMatch(finding::isLike))
        .findFirst();
  }

  private static Stream<IdleSettings.Finding> idleSettings(Optional<ReviewType> review) {
    return review.stream()
        .flatMap(
            type -> type.steps().stream().flatMap(step -> new IdleSettings(type, step).findings()));
  }

  boolean inReview() {
    return stepsPath.isWithin("reviews");
  }

  String reviewName() {
    return review().map(ReviewType::name).orElse("");
  }

  /** Names the review type and the steps above. */
  public String caption() {
    List<String> above =
        after.stream().map(StepOrder::stepOf).distinct().map(order::quoted).toList();
    return reviewName() + ", after " + (above.isEmpty() ? "the referral" : Sentence.and(above));
  }

  StepType typeOf(String id) {
    return review()
        .flatMap(review -> review.step(id))
        .map(StepType::of)
        .or(
            () ->
                Stream.of(StepType.DECISION, StepType.APPROVAL)
                    .filter(type -> order.steps().get(id).has(type.key()))
                    .findFirst())
        .orElse(StepType.TASK);
  }

  boolean has(Predicate<Step> test) {
    return review().stream().flatMap(review -> review.steps().stream()).anyMatch(test);
  }

  /** Returns whether a step is statutory, or a statutory step waits for it. */
  boolean isStatutory(String id) {
    return review()
        .filter(review -> new StatutorySteps(policy.framework().orElseThrow()).dependOn(review, id))
        .isPresent();
  }

  /** Returns the steps that always come before this place, nearest first. */
  List<String> earlier() {
    List<String> above = after.stream().map(StepOrder::stepOf).toList();
    return Stream.concat(above.stream(), above.stream().flatMap(id -> order.awaitedBy(id).stream()))
        .distinct()
        .toList();
  }

  /** Returns the decisions that come before this place, nearest first. */
  List<String> earlierDecisions() {
    return earlier().stream().filter(id -> typeOf(id) == StepType.DECISION).toList();
  }

  /** Returns the outcomes of a decision that this place is under; empty if it follows any. */
  Set<String> outcomesOf(String decision) {
    PolicyNode steps = order.steps().copy();
    StepOrder.setLinks(steps.open(NEW_STEP), StepOrder.AFTER, after);
    return new StepOrder(steps).outcomesBefore(NEW_STEP, decision);
  }

  /** Returns the role that a step of this review appoints to. */
  Optional<String> reviewer() {
    return review().flatMap(ReviewType::appointingStep).flatMap(Step.Obligation::appoints);
  }

  /** Whether every case that reaches this place has had its reviewer appointed. */
  boolean hasReviewer() {
    return earlier().stream()
        .filter(id -> typeOf(id) == StepType.APPOINT)
        .anyMatch(
            id ->
                order.leadingTo(id).stream()
                    .allMatch(gate -> isWithin(gate, order.outcomesBefore(id, gate))));
  }

  private boolean isWithin(String gate, Set<String> outcomes) {
    return outcomes.isEmpty()
        || (!outcomesOf(gate).isEmpty() && outcomes.containsAll(outcomesOf(gate)));
  }

  /** Returns the id of a role in the business unit; empty if there is none. */
  String businessUnit() {
    return policy.framework().stream()
        .flatMap(framework -> framework.businessUnitPosts().stream())
        .findFirst()
        .orElse("");
  }

  /** Returns the documents that are attached, but not published, by this point, nearest first. */
  List<ReviewDocument> attached() {
    List<String> earlier = earlier();
    List<ReviewDocument> all = review().map(ReviewDocument::of).orElse(List.of());
    return earlier.stream()
        .flatMap(id -> all.stream().filter(document -> document.step().id().equals(id)))
        .filter(document -> !document.isPerAgency())
        // An outside body's letter is optional, and is not the partnership's to sign off.
        .filter(
            document ->
                !(document.step().owner() instanceof Owner.Outside
                    && document.step() instanceof Step.Endorsement))
        .filter(document -> publishers(document).stream().noneMatch(earlier::contains))
        .toList();
  }

  /** Returns those of them that have had their last sign-off. */
  List<ReviewDocument> signedOff() {
    List<String> earlier = earlier();
    return attached().stream()
        .filter(document -> !document.signOffs().isEmpty())
        .filter(document -> document.signOffs().stream().map(Step::id).allMatch(earlier::contains))
        .toList();
  }

  /** A document, and the last decision that signs it off. */
  record SignedOff(ReviewDocument document, Step signOff) {}

  /** Returns the nearest sign-off above, on which an outside body could be asked for its view. */
  Optional<SignedOff> toSendOutside() {
    List<ReviewDocument> documents = signedOff();
    return earlier().stream()
        .flatMap(
            id ->
                documents.stream()
                    .flatMap(
                        document ->
                            document.signOffs().stream()
                                .filter(
                                    step -> step instanceof Step.Decision && step.id().equals(id))
                                .map(step -> new SignedOff(document, step))))
        .findFirst();
  }

  List<String> publishers(ReviewDocument document) {
    return order.steps().keys().stream()
        .filter(id -> order.steps().get(id).get("publishes").text("document").equals(document.id()))
        .toList();
  }

  /** Says why a new step of a type could not work here; empty if it could. */
  public Optional<String> whyNot(StepType type) {
    if (!inReview()
        && !List.of(StepType.TASK, StepType.ASK_AGENCIES, StepType.NOTIFY).contains(type)) {
      return Optional.of("Only a review can have one.");
    }
    if (has(
        gate ->
            !IdleSettings.canBranch(gate)
                && after.stream().anyMatch(link -> followsAnswer(link, gate)))) {
      return Optional.of("No step can depend on that answer. Add it above or below the branches.");
    }
    return switch (type) {
      case APPROVAL ->
          unless(!earlierDecisions().isEmpty(), "Add a decision first.")
              .or(
                  () ->
                      unless(!followsSignOff(), "Add it below the decision, before any sign-off."));
      case APPOINT -> unless(reviewer().isEmpty(), "This review already appoints one.");
      case SIGN_OFF -> unless(!attached().isEmpty(), "Add a step that attaches a document first.");
      case OUTSIDE_APPROVAL -> unless(toSendOutside().isPresent(), "Add a sign-off first.");
      case PUBLISH ->
          unless(!signedOff().isEmpty(), "Add a sign-off first.")
              .or(
                  () ->
                      unless(
                          signedOff().stream().anyMatch(document -> publishers(document).isEmpty()),
                          "Another step already publishes the document."));
      case ACTION_PLAN ->
          unless(
              !has(step -> step.items().fills(StepItems.Makes.ACTIONS)),
              "This review already has one.");
      default -> Optional.empty();
    };
  }

  private static boolean followsAnswer(String link, Step gate) {
    return StepOrder.stepOf(link).equals(gate.id()) && !link.equals(gate.id());
  }

  private boolean followsSignOff() {
    return earlier().stream()
        .map(this::typeOf)
        .takeWhile(type -> type != StepType.DECISION)
        .anyMatch(StepType.SIGN_OFF::equals);
  }

  private static Optional<String> unless(boolean works, String why) {
    return works ? Optional.empty() : Optional.of(why);
  }

  /** A step that opening the case starts or completes cannot wait for another. */
  boolean canWait(String id) {
    return review()
            .flatMap(ScrutinyRules::reportStep)
            .filter(step -> step.id().equals(id))
            .isEmpty()
        && !has(
            step ->
                step.id().equals(id) && step instanceof Step.Obligation duty && duty.byReferral());
  }

  /** Returns the agencies' returns just above, which a new decision runs beside. */
  List<String> returnsBeside(StepType type) {
    return after.stream()
        .filter(id -> type == StepType.DECISION && typeOf(id) == StepType.ASK_AGENCIES)
        .filter(id -> order.alternatives(id).isEmpty())
        .filter(id -> !order.steps().get(id).has("only who answered"))
        .toList();
  }

  /**
   * Returns what a new step waits for. One silent agency must not be able to block a decision, and
   * nothing may wait for a duty that is the same as one of the case's.
   */
  List<String> awaitedBy(StepType type) {
    List<String> returns = returnsBeside(type);
    return after.stream()
        .flatMap(
            link ->
                returns.contains(link) || order.steps().get(link).has("same as")
                    ? order.needed(link).stream()
                    : Stream.of(link))
        .distinct()
        .toList();
  }

  /**
   * Returns the steps below that wait for a new one unless its author says otherwise. A statutory
   * step is held up only by a sign-off, or because it is one. A decision runs beside its returns.
   * Only publication waits for an outside body, which may take months.
   */
  List<String> waitingFor(StepType type) {
    return before.stream()
        .filter(id -> type != StepType.OUTSIDE_APPROVAL || typeOf(id) == StepType.PUBLISH)
        .filter(
            id -> type == StepType.SIGN_OFF || typeOf(id) == StepType.SIGN_OFF || !isStatutory(id))
        .filter(id -> type != StepType.ASK_AGENCIES || typeOf(id) != StepType.DECISION)
        .filter(this::canWait)
        .toList();
  }
}
