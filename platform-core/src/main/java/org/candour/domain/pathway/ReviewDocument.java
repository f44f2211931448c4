package org.candour.domain.pathway;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import org.candour.domain.form.DocumentRules;
import org.candour.domain.form.Field;
import org.candour.domain.form.FieldKind;
import org.candour.domain.form.PathwayQuestion;

/**
 * A document that a type of review produces, with the step and question at which it is attached.
 */
public record ReviewDocument(ReviewType type, Step step, PathwayQuestion question) {
  /** The id of a report that was approved outside the service. No framework's id has this form. */
  public static final String OUTSIDE_REPORT = "outside_report";

  private static final Field OUTSIDE_REPORT_FIELD =
      new Field(
          OUTSIDE_REPORT,
          "Report approved outside Candour",
          Optional.of("By attaching it, you confirm that it is the approved report."),
          FieldKind.DOCUMENT,
          List.of(),
          true);

  /** Returns the document that can stand in for the review's own report, if this step sends it. */
  public static Optional<ReviewDocument> outsideReport(ReviewType type, String step) {
    return type.report()
        .filter(report -> report.sentAt().contains(step))
        .flatMap(report -> type.step(step))
        .map(
            sending ->
                new ReviewDocument(
                    type,
                    sending,
                    new PathwayQuestion(
                        OUTSIDE_REPORT_FIELD,
                        Optional.empty(),
                        Set.of(),
                        Optional.empty(),
                        Set.of())));
  }

  /** Returns the document with this id, if it can be attached at this step. */
  public static Optional<ReviewDocument> attachedAt(ReviewType type, String step, String id) {
    return id.equals(OUTSIDE_REPORT)
        ? outsideReport(type, step)
        : find(type, id).filter(document -> document.step().id().equals(step));
  }

  /** Returns the documents of a type of review, in framework order. */
  public static List<ReviewDocument> of(ReviewType type) {
    return type.derivedFromSteps(Uploads.class, () -> new Uploads(search(type))).all().stream()
        .map(found -> new ReviewDocument(type, found.step(), found.question()))
        .toList();
  }

  private record Uploads(List<ReviewDocument> all) {}

  private record SignOffs(Map<String, List<Step>> byDocument) {}

  private static List<ReviewDocument> search(ReviewType type) {
    return type.steps().stream()
        .flatMap(
            step ->
                step.questions().stream()
                    .filter(PathwayQuestion::isUpload)
                    .map(question -> new ReviewDocument(type, step, question)))
        .toList();
  }

  /**
   * Returns the report that a body only receives at a step: one that is to be published, and has
   * already been signed off by others.
   */
  public static Optional<ReviewDocument> receivedAt(ReviewType type, Step step) {
    if (type.isMatter()
        || step instanceof Step.Obligation
        || !(step.owner() instanceof Owner.OfBody)
        || step.questions().stream().anyMatch(PathwayQuestion::isDocument)) {
      return Optional.empty();
    }
    return of(type).stream()
        .filter(
            document ->
                document.signOffs().stream()
                    .noneMatch(signOff -> signOff.owner().equals(step.owner())))
        .filter(
            document ->
                document.signOffs().stream()
                    .anyMatch(signOff -> type.precedes(signOff.id(), step.id())))
        .filter(
            document ->
                type.steps().stream()
                    .anyMatch(
                        other ->
                            PublicationRules.of(other)
                                .flatMap(PublicationRules::document)
                                .equals(Optional.of(document.id()))))
        .findFirst();
  }

  public static Optional<ReviewDocument> find(ReviewType type, String id) {
    return of(type).stream().filter(document -> document.id().equals(id)).findFirst();
  }

  /** Returns the id of its question, which is unique among the review's documents. */
  public String id() {
    return question.field().id();
  }

  public String name() {
    return question.field().label();
  }

  public DocumentRules rules() {
    return question.document();
  }

  /**
   * Whether it is attached on this step's form: its own step's, or the one that its step is done
   * with.
   */
  public boolean isOnFormOf(String stepId) {
    return step.id().equals(stepId) || step.doneWith().equals(Optional.of(stepId));
  }

  /** Whether each agency that is asked attaches its own. */
  public boolean isPerAgency() {
    return step.owner() instanceof Owner.ByAgency;
  }

  /** Returns the steps that sign it off. */
  public List<Step> signOffs() {
    return type.derivedFromSteps(SignOffs.class, () -> new SignOffs(new ConcurrentHashMap<>()))
        .byDocument()
        .computeIfAbsent(id(), id -> searchSignOffs());
  }

  /**
   * Returns the decisions on the way to publication that act as its sign-off without {@code signs
   * off}: they can send it back, or ask for a document under another id when nothing signs it off.
   * A body that receives it after sign-off is not one.
   */
  public List<Step> undeclaredSignOffs() {
    return type.derivedFromSteps(Undeclared.class, () -> new Undeclared(new ConcurrentHashMap<>()))
        .byDocument()
        .computeIfAbsent(id(), id -> searchUndeclared());
  }

  private record Undeclared(Map<String, List<Step>> byDocument) {}

  private List<Step> searchUndeclared() {
    List<Step> publishing =
        type.steps().stream()
            .filter(
                other ->
                    PublicationRules.of(other)
                        .flatMap(PublicationRules::document)
                        .equals(Optional.of(id())))
            .toList();
    return publishing.isEmpty()
        ? List.of()
        : type.steps().stream()
            .filter(gate -> !(gate instanceof Step.Obligation) && !signOffs().contains(gate))
            .filter(gate -> type.precedes(step.id(), gate.id()))
            .filter(
                gate -> publishing.stream().anyMatch(later -> type.precedes(gate.id(), later.id())))
            .filter(
                gate ->
                    signOffs().stream()
                        .noneMatch(signOff -> type.precedes(signOff.id(), gate.id())))
            .filter(
                gate ->
                    canSendBack(gate)
                        || (signOffs().isEmpty()
                            && gate.questions().stream().anyMatch(PathwayQuestion::isUpload)))
            .toList();
  }

  private boolean canSendBack(Step gate) {
    return StepGraph.outcomes(gate).stream()
        .anyMatch(outcome -> gate.effect(outcome.id()).reopens().contains(step.id()));
  }

  private List<Step> searchSignOffs() {
    return type.steps().stream()
        .filter(
            other ->
                other.questions().stream()
                    .anyMatch(
                        ask ->
                            ask.document().signsOff().isPresent() && ask.field().id().equals(id())))
        .toList();
  }
}
