package org.candour.config.example;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.candour.domain.criteria.Value;
import org.candour.domain.form.PathwayQuestion;
import org.candour.domain.journal.AttachedFile;
import org.candour.domain.journal.FileEvent;
import org.candour.domain.journal.JournalEvent;
import org.candour.domain.journal.ProgressEvent;
import org.candour.domain.pathway.ReviewDocument;
import org.candour.domain.pathway.Step;
import org.candour.engine.documents.ReturnContent;
import org.candour.engine.documents.ReviewDocuments;
import org.candour.engine.reports.SendingRule;
import org.candour.engine.validation.Ruling;

/**
 * Attaches documents in an example. The files are stand-ins with a name and a hash but no content.
 */
record ExampleDocuments(ExampleRun run, ExampleAction action, String type) {

  /**
   * Attaches each document that a step requires, unless it has one or the example leaves it out.
   */
  void supply(Step step, String outcome, Optional<String> agency, ExampleCommand.Answers answers) {
    for (PathwayQuestion question : step.questions()) {
      String id = question.field().id();
      if (question.isDocument()
          && question.rule().isPresent()
          && question.applies(outcome, run.facts())
          && !answers.without().contains(id)
          && ReviewDocuments.of(run.status(type), run.caseFile().journal())
              .latest(id, agency)
              .isEmpty()) {
        attach(id, agency, run.businessUnitMember());
      }
    }
  }

  /** Attaches a report approved elsewhere, if the step sends one and none is signed off. */
  void supplyReport(Step step) {
    run.status()
        .review(run.review(type))
        .filter(
            review -> SendingRule.refusal(review, step.id(), run.caseFile().journal()).isPresent())
        .flatMap(review -> ReviewDocument.outsideReport(review.type(), step.id()))
        .ifPresent(
            report ->
                attach(step, Optional.of(report.id()), Optional.empty(), run.businessUnitMember()));
  }

  /** Attaches a file to a return that claims to have information, but answers no question. */
  void supplyContent(Step step, ProgressEvent.StepDone sent) {
    if (step instanceof Step.Obligation duty
        && run.status()
            .review(sent.review())
            .filter(review -> ReturnContent.isExpected(sent, duty, review.type()))
            .isPresent()
        && !ReturnContent.isPresent(sent, run.caseFile().journal().known())) {
      attach(step, Optional.empty(), sent.agency(), run.businessUnitMember());
    }
  }

  /** Attaches the next version of a document. */
  Ruling attach(String id, Optional<String> agency, String by) {
    ReviewDocument document =
        ReviewDocument.find(run.status(type).type(), id)
            .orElseThrow(
                () -> new InvalidExampleException("The review has no document “" + id + "”."));
    return attach(document.step(), Optional.of(id), agency, by);
  }

  private Ruling attach(Step step, Optional<String> document, Optional<String> agency, String by) {

    String hash = "%064x".formatted(run.caseFile().journal().size());
    JournalEvent event =
        new FileEvent.FileAttached(
            Optional.of(run.review(type)),
            Optional.of(step.id()),
            agency,
            new AttachedFile(hash, "text/plain", 1, hash, Optional.empty()),
            Map.of(
                AttachedFile.NAME,
                new Value.Text(document.orElse(step.id()) + ".txt"),
                AttachedFile.HASH,
                new Value.Text(hash)),
            document.map(FileEvent.VersionOf::next));
    return run.submit(action.preparation(), by, List.of(event));
  }
}
