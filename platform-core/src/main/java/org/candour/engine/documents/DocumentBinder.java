package org.candour.engine.documents;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.candour.domain.criteria.Value;
import org.candour.domain.form.PathwayQuestion;
import org.candour.domain.journal.AttachedFile;
import org.candour.domain.journal.DecisionEvent;
import org.candour.domain.journal.FileEvent;
import org.candour.domain.journal.JournalEvent;
import org.candour.domain.journal.ProgressEvent;
import org.candour.domain.journal.ReviewStepKey;
import org.candour.domain.journal.StepEvent;
import org.candour.domain.pathway.Step;
import org.candour.engine.assessment.Assessment;
import org.candour.engine.assessment.ReviewJournalIndex;
import org.candour.engine.assessment.ReviewStatus;
import org.candour.engine.validation.Journal;

/**
 * Completes an event before it is validated. A file gets its version number, and a step names the
 * version and hash of each of its documents, so that every channel records them alike.
 */
public record DocumentBinder(Assessment assessment, Journal journal) {

  public JournalEvent bind(JournalEvent event) {
    if (event instanceof FileEvent.FileAttached file) {
      return file.review()
          .flatMap(assessment::review)
          .map(review -> numbered(file, review))
          .orElse(file);
    }
    List<PathwayQuestion> questions = documentQuestions(event, assessment);
    if (questions.isEmpty()) {
      return event;
    }
    ReviewDocuments documents =
        ReviewDocuments.of(assessment.review(((StepEvent) event).review()).orElseThrow(), journal);
    Map<String, Value> answers = new HashMap<>(event.answers());
    for (PathwayQuestion question : questions) {
      String id = question.field().id();
      Value given = answers.getOrDefault(id, new Value.NotKnown()).open();
      if (given instanceof Value.Document chosen) {
        answers.put(
            id,
            documents
                .version(id, agencyOf(event), chosen.version())
                .map(DocumentVersion::asAnswer)
                .orElse(new Value.Document(chosen.version(), 0, "")));
      } else if (given instanceof Value.NotKnown) {
        answers.remove(id);
        documents
            .latest(id, agencyOf(event))
            .filter(latest -> !documents.cameWithEarlierReply(latest))
            .ifPresent(latest -> answers.put(id, latest.asAnswer()));
      }
    }
    return event.withAnswers(answers);
  }

  /** A file that replaces a version of a document is that document's next version. */
  private FileEvent.FileAttached numbered(FileEvent.FileAttached event, ReviewStatus review) {
    ReviewDocuments documents = ReviewDocuments.of(review, journal);
    AttachedFile file = event.file();
    Optional<String> document =
        event
            .document()
            .map(FileEvent.VersionOf::id)
            .or(
                () ->
                    documents.versions().stream()
                        .filter(version -> file.replaces().equals(Optional.of(version.sequence())))
                        .map(DocumentVersion::document)
                        .findFirst());
    if (document.isEmpty()) {
      return event;
    }
    Optional<Long> previous =
        documents.versions(document.get(), event.agency()).stream()
            .map(DocumentVersion::sequence)
            .filter(
                sequence ->
                    journal.find(sequence).orElseThrow().event()
                            instanceof FileEvent.FileAttached earlier
                        && earlier.step().equals(event.step()))
            .reduce((earlier, later) -> later);
    return new FileEvent.FileAttached(
        event.review(),
        event.step(),
        event.agency(),
        new AttachedFile(file.id(), file.type(), file.length(), file.sealed(), previous),
        event.answers(),
        Optional.of(
            new FileEvent.VersionOf(
                document.get(), documents.nextNumber(document.get(), event.agency()))));
  }

  /** Returns the questions for documents that apply to an event that completes a step. */
  static List<PathwayQuestion> documentQuestions(JournalEvent event, Assessment assessment) {
    return outcomeOf(event).stream()
        .flatMap(
            outcome ->
                stepOf(event, assessment).stream()
                    .flatMap(step -> step.questions().stream())
                    .filter(
                        question ->
                            question.isDocument() && question.applies(outcome, assessment.facts())))
        .toList();
  }

  static Optional<Step> stepOf(JournalEvent event, Assessment assessment) {
    return ReviewStepKey.from(event)
        .flatMap(key -> assessment.stepDefinition(key.review(), key.step()));
  }

  /** Returns the outcome with which an event completes its step, or empty if it does not. */
  static Optional<String> outcomeOf(JournalEvent event) {
    if (event instanceof ProgressEvent.StepDone done) {
      return Optional.of(done.answer().orElse(""));
    }
    return event instanceof DecisionEvent.MemberAgreed agreed
        ? agreed.agreedEvent().flatMap(ReviewJournalIndex::outcomeOf)
        : ReviewJournalIndex.outcomeOf(event);
  }

  static Optional<String> agencyOf(JournalEvent event) {
    return event instanceof ProgressEvent.StepDone done ? done.agency() : Optional.empty();
  }
}
