package org.candour.config.example;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.candour.domain.criteria.Value;
import org.candour.domain.form.PathwayQuestion;
import org.candour.domain.journal.AttachedFile;
import org.candour.domain.journal.FileEvent;
import org.candour.domain.journal.JournalEvent;
import org.candour.domain.pathway.ReviewDocument;
import org.candour.domain.pathway.Step;
import org.candour.engine.documents.ReviewDocuments;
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

  /** Attaches the next version of a document. */
  Ruling attach(String id, Optional<String> agency, String by) {
    ReviewDocument document =
        ReviewDocument.find(run.status(type).type(), id)
            .orElseThrow(
                () -> new InvalidExampleException("The review has no document “" + id + "”."));
    String hash = "%064x".formatted(run.caseFile().journal().size());
    JournalEvent event =
        new FileEvent.FileAttached(
            Optional.of(run.review(type)),
            Optional.of(document.step().id()),
            agency,
            new AttachedFile(hash, "text/plain", 1, hash, Optional.empty()),
            Map.of(
                AttachedFile.NAME,
                new Value.Text(id + ".txt"),
                AttachedFile.HASH,
                new Value.Text(hash)),
            Optional.of(FileEvent.VersionOf.next(id)));
    ExampleAction now =
        new ExampleAction(
            action.location(),
            action.at(),
            action.by(),
            Optional.empty(),
            Optional.empty(),
            action.review(),
            action.command());
    return run.submit(now, by, List.of(event));
  }
}
