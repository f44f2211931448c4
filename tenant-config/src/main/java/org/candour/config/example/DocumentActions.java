package org.candour.config.example;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import org.candour.config.yaml.YamlSection;
import org.candour.domain.criteria.Value;
import org.candour.domain.journal.CommentEvent;
import org.candour.domain.journal.JournalEvent;
import org.candour.domain.pathway.Owner;
import org.candour.domain.pathway.ReviewDocument;
import org.candour.engine.documents.Comments;
import org.candour.engine.documents.ReviewDocuments;
import org.candour.engine.validation.Ruling;

/** Parses and runs the example actions for versions of a document and comments on them. */
final class DocumentActions {
  private static final Value INVENTED = new Value.Text("Invented.");

  /** What is done with the document. */
  enum Kind {
    ATTACH("attach"),
    COMMENT("comment on"),
    ANSWER("answer comments on");

    private final String key;

    Kind(String key) {
      this.key = key;
    }
  }

  private DocumentActions() {}

  /** Parses the section if it is one of these actions. */
  static Optional<ExampleCommand> parse(
      ExampleParseContext readers, YamlSection section, Optional<String> review) {
    for (Kind kind : Kind.values()) {
      if (section.has(kind.key)) {
        Set<String> documents =
            readers.review(review).stream()
                .flatMap(type -> ReviewDocument.of(type).stream())
                .map(ReviewDocument::id)
                .collect(Collectors.toSet());
        return Optional.of(
            new ExampleCommand.OnDocument(
                kind, readers.requiredReference(section, kind.key, "document", documents)));
      }
    }
    return Optional.empty();
  }

  static EngineReply run(
      ExampleActionRunner runner, ExampleAction action, ExampleCommand.OnDocument command) {
    ExampleRun run = runner.run();
    String type = runner.type(action);
    ReviewDocument document =
        ReviewDocument.find(run.status(type).type(), command.document())
            .orElseThrow(
                () ->
                    new InvalidExampleException(
                        "The review has no document “" + command.document() + "”."));
    String author = action.by().orElseGet(() -> run.holderOf(document.step().owner()));
    return EngineReply.of(
        switch (command.kind()) {
          case ATTACH ->
              new ExampleDocuments(run, action, type)
                  .attach(document.id(), Optional.empty(), author);
          case COMMENT -> comment(runner, action, document);
          case ANSWER -> run.submit(action, author, answers(runner, action, document));
        });
  }

  /** Sends the draft to every body that the policy names, of which the first comments. */
  private static Ruling comment(
      ExampleActionRunner runner, ExampleAction action, ReviewDocument document) {
    ExampleRun run = runner.run();
    List<String> bodies = List.copyOf(document.question().document().commentsFrom());
    int version =
        documents(runner, action)
            .latest(document.id(), Optional.empty())
            .filter(latest -> !bodies.isEmpty())
            .orElseThrow(
                () ->
                    new InvalidExampleException(
                        "“" + document.name() + "” has no version that can be sent for comment."))
            .number();
    Ruling sent =
        run.submit(
            action,
            run.businessUnitMember(),
            List.of(
                new CommentEvent.DraftCirculated(
                    runner.review(action),
                    document.id(),
                    version,
                    Set.copyOf(bodies),
                    run.today().plusWeeks(2),
                    Map.of())));
    if (sent instanceof Ruling.Refused) {
      return sent;
    }
    String member =
        action.by().orElseGet(() -> run.holderOf(new Owner.OfBody(bodies.get(0), bodies.get(0))));
    return run.submit(
        action,
        member,
        List.of(
            new CommentEvent.DraftCommented(
                runner.review(action),
                document.id(),
                version,
                run.agencyOf(member),
                false,
                Map.of(CommentEvent.DraftCommented.TEXT, INVENTED))));
  }

  private static List<JournalEvent> answers(
      ExampleActionRunner runner, ExampleAction action, ReviewDocument document) {
    List<JournalEvent> answers =
        Comments.on(documents(runner, action), document.id()).all().stream()
            .filter(Comments.Comment::awaitsAnswer)
            .<JournalEvent>map(
                comment ->
                    new CommentEvent.CommentAnswered(
                        runner.review(action),
                        document.id(),
                        comment.entry().sequence(),
                        true,
                        Map.of()))
            .toList();
    if (answers.isEmpty()) {
      throw new InvalidExampleException("No comment on “" + document.name() + "” needs an answer.");
    }
    return answers;
  }

  private static ReviewDocuments documents(ExampleActionRunner runner, ExampleAction action) {
    return ReviewDocuments.of(
        runner.run().status(runner.type(action)), runner.run().caseFile().journal());
  }
}
