package org.candour.web.cases.files;

import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.candour.application.cases.CaseView;
import org.candour.application.cases.files.AttachmentTarget;
import org.candour.application.cases.files.FileView;
import org.candour.application.meetings.files.FilesView;
import org.candour.application.reviews.actions.ActionView;
import org.candour.application.reviews.publication.PublicationView;
import org.candour.domain.journal.ReviewStepKey;
import org.candour.domain.pathway.Paper;
import org.candour.domain.pathway.PublicationRules;
import org.candour.domain.pathway.ReviewDocument;
import org.candour.engine.assessment.ReviewStatus;
import org.candour.engine.assessment.StepStatus;
import org.candour.engine.assessment.StepStatus.State;
import org.candour.engine.progress.ReviewName;
import org.candour.engine.text.FrameworkNames;
import org.candour.web.cases.CaseHeader;
import org.candour.web.common.Urls;
import org.candour.web.common.form.Question;

/**
 * Lists and encodes what a case's file can be attached to. The form value is empty for the whole
 * case; otherwise it is the review, the step and optionally the agency and a document, separated by
 * slashes.
 *
 * @param picked the selected value
 */
record AttachmentTargetOptions(FilesView view, String picked) {
  private static final Set<State> BEGUN =
      Set.of(State.OPEN, State.MET, State.RETURNED, State.WITH_LADDER);

  /** Parses a form value into an attachment target. */
  static AttachmentTarget parse(String reference, String value) {
    String[] parts = value.split("/", -1);
    return parts.length < 2
        ? new AttachmentTarget.InCase(reference)
        : new AttachmentTarget.InCase(
            reference,
            Optional.of(new ReviewStepKey(parts[0], parts[1])),
            part(parts, 2),
            part(parts, 3));
  }

  private static Optional<String> part(String[] parts, int index) {
    return parts.length > index && !parts[index].isEmpty()
        ? Optional.of(parts[index])
        : Optional.empty();
  }

  /**
   * Returns the form that prepares a publication, if a file for this target would be part of it.
   */
  static Optional<String> publicationForm(FilesView view, String value) {
    String[] parts = value.split("/", -1);
    return view.inCase()
        .filter(caseView -> parts.length == 2 && PublicationView.isAvailable(caseView))
        .filter(
            caseView ->
                caseView
                    .assessment()
                    .stepDefinition(parts[0], parts[1])
                    .flatMap(PublicationRules::of)
                    .isPresent())
        .map(
            caseView ->
                CaseHeader.url(caseView) + Urls.of("reviews", parts[0], "publication", parts[1]));
  }

  /** A document is offered only when its upload has to be repeated. */
  private Optional<Question.Pick> pickedDocument(CaseView caseView) {
    String[] parts = picked.split("/", -1);
    return part(parts, 3)
        .flatMap(
            id ->
                caseView
                    .assessment()
                    .review(parts[0])
                    .flatMap(review -> ReviewDocument.attachedAt(review.type(), parts[1], id)))
        .map(document -> option(picked, document.name()));
  }

  /** Encodes a file's target as a form value. */
  static String value(FileView file) {
    return file.of()
        .map(key -> key.review() + "/" + key.step() + file.agency().map("/"::concat).orElse(""))
        .orElse("");
  }

  /** Returns the targets available to the user; none for a meeting. */
  List<Question.Pick> all() {
    List<Question.Pick> targets = new ArrayList<>();
    view.inCase()
        .ifPresent(
            caseView -> {
              pickedDocument(caseView).ifPresent(targets::add);
              if (view.canAttach()) {
                targets.add(option("", "The whole case"));
              }
              caseView.assessment().all().forEach(review -> targets.addAll(of(review, caseView)));
            });
    return targets;
  }

  private List<Question.Pick> of(ReviewStatus review, CaseView caseView) {
    List<Question.Pick> targets = new ArrayList<>();
    if (!review.type().isOfCase() && view.canAttach()) {
      targets.add(
          option(review.review() + "/" + Paper.REFERRAL, "The referral: " + ReviewName.of(review)));
    }
    caseView.assessment().plan().actions().stream()
        .filter(action -> action.review().equals(review.review()))
        .filter(action -> caseView.caller().canActFor(action.agency()))
        .forEach(
            action ->
                targets.add(
                    option(review.review() + "/" + action.action(), describe(action.action()))));
    review.stepsAsDrawn().stream()
        .filter(step -> BEGUN.contains(step.state()))
        .forEach(step -> targets.addAll(of(step, review, caseView)));
    return targets;
  }

  private List<Question.Pick> of(StepStatus step, ReviewStatus review, CaseView caseView) {
    String value = review.review() + "/" + step.step().id();
    Collection<String> agencies = step.agencies();
    if (!agencies.isEmpty()) {
      return agencies.stream()
          .filter(agency -> caseView.caller().canActFor(agency))
          .map(
              agency -> option(value + "/" + agency, describe(step, Optional.of(agency), caseView)))
          .toList();
    }
    boolean available =
        caseView.caller().canActForOthers()
            || picked.equals(value)
            || caseView.assignedTasks().stream()
                .anyMatch(
                    assignedTask ->
                        assignedTask.review().equals(review.review())
                            && assignedTask.step().equals(step.step().id()));
    return available
        ? List.of(option(value, describe(step, Optional.empty(), caseView)))
        : List.of();
  }

  private static String describe(StepStatus step, Optional<String> agency, CaseView caseView) {
    Optional<PublicationRules> publishes = PublicationRules.of(step.step());
    if (publishes.isPresent()) {
      // The step's own name would say that the file has been published.
      return publishes.get().toEveryAgency() ? "For the bulletin" : "For publication";
    }
    return step.step().name()
        + agency.map(id -> ": " + FrameworkNames.agency(caseView.framework(), id)).orElse("");
  }

  private Question.Pick option(String value, String label) {
    boolean withinPicked = !picked.isEmpty() && value.startsWith(picked + "/");
    return new Question.Pick(value, label, withinPicked || value.equals(picked));
  }

  /** Describes a file's target; empty for the case or the meeting as a whole. */
  String describe(FileView file) {
    return view.inCase()
        .flatMap(caseView -> file.of().map(key -> describe(key, file.agency(), caseView)))
        .orElse("");
  }

  private static String describe(String action) {
    return "Action " + ActionView.number(action);
  }

  private static String describe(ReviewStepKey key, Optional<String> agency, CaseView caseView) {
    if (caseView.assessment().plan().action(key.step(), key.review()).isPresent()) {
      return describe(key.step());
    }
    return key.step().equals(Paper.REFERRAL)
        ? "The referral"
        : caseView
            .assessment()
            .step(key.review(), key.step())
            .map(step -> describe(step, agency, caseView))
            .orElse("A task in this case");
  }
}
