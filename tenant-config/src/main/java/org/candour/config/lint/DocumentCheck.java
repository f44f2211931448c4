package org.candour.config.lint;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.candour.config.error.FrameworkError.Kind;
import org.candour.config.lint.SemanticChecks.Violation;
import org.candour.domain.form.DocumentRules;
import org.candour.domain.form.Field;
import org.candour.domain.form.FieldKind;
import org.candour.domain.form.PathwayQuestion;
import org.candour.domain.framework.Framework;
import org.candour.domain.pathway.Owner;
import org.candour.domain.pathway.ReviewDocument;
import org.candour.domain.pathway.ReviewType;
import org.candour.domain.pathway.Step;

/** Reports a document that could not be attached, signed off, linked or sent for comment. */
final class DocumentCheck implements SemanticChecks.Check {
  private static final String TAKES = "takes: document";

  @Override
  public Stream<Violation> of(Framework framework) {
    List<Violation> found = new ArrayList<>();
    framework.facts().values().forEach(fact -> outsideStep("facts.", fact, found));
    framework
        .appointmentQuestions()
        .values()
        .forEach(ask -> outsideStep("appointment asks.", ask, found));
    for (ReviewType type : framework.pathways()) {
      for (PathwayQuestion question : type.referral().questions()) {
        outsideReview("reviews." + type.id() + ".referral.asks.", question, found);
      }
      for (Step step : type.steps()) {
        String path = StepTraversal.path(type, step) + ".asks.";
        for (PathwayQuestion question : step.questions()) {
          if (type.isOfCase() || !question.isDocument()) {
            outsideReview(path, question, found);
          } else if (question.isUpload()) {
            upload(new ReviewDocument(type, step, question), path + question.field().id(), found);
          } else {
            signOff(type, step, question, path + question.field().id(), found);
          }
        }
      }
    }
    return found.stream();
  }

  private static void outsideStep(String path, Field field, List<Violation> found) {
    if (field.kind() == FieldKind.DOCUMENT) {
      found.add(
          Violation.conflict(path + field.id(), TAKES, "a question outside the steps of a review"));
    }
  }

  private static void outsideReview(String path, PathwayQuestion question, List<Violation> found) {
    outsideStep(path, question.field(), found);
    if (!question.isDocument() && !question.document().equals(DocumentRules.NONE)) {
      found.add(
          Violation.conflict(
              path + question.field().id(),
              firstKey(question.document()),
              "an answer that is not a document"));
    }
  }

  private static String firstKey(DocumentRules rules) {
    if (!rules.template().isEmpty()) {
      return "template";
    }
    if (!rules.covers().isEmpty()) {
      return "covers";
    }
    if (!rules.linkedFrom().isEmpty()) {
      return "linked from";
    }
    return rules.commentsFrom().isEmpty() ? "signs off" : "comments from";
  }

  private static void upload(ReviewDocument document, String path, List<Violation> found) {
    if (ReviewDocument.find(document.type(), document.id())
        .filter(first -> !first.step().id().equals(document.step().id()))
        .isPresent()) {
      found.add(
          Violation.at(
              path, Kind.NAME_TWICE, document.id(), "a document", "a document of another step"));
    }
    DocumentRules rules = document.rules();
    if (document.isPerAgency()
        && !(rules.linkedFrom().isEmpty() && rules.commentsFrom().isEmpty())) {
      found.add(
          Violation.conflict(
              path,
              rules.linkedFrom().isEmpty() ? "comments from" : "linked from",
              "a document that each agency attaches"));
    }
    rules.linkedFrom().stream()
        .filter(step -> document.type().step(step).isEmpty())
        .forEach(
            step ->
                found.add(
                    Violation.conflict(
                        path,
                        "linked from",
                        "“" + step + "”, which is not a step of this review")));
  }

  private static void signOff(
      ReviewType type, Step step, PathwayQuestion question, String path, List<Violation> found) {
    DocumentRules rules = question.document();
    String source = rules.signsOff().orElseThrow();
    if (!firstKey(rules).equals("signs off")) {
      found.add(Violation.conflict(path, firstKey(rules), "signs off"));
    }
    Optional<ReviewDocument> document =
        ReviewDocument.find(type, question.field().id())
            .filter(upload -> upload.step().id().equals(source));
    if (document.isEmpty()) {
      found.add(
          Violation.conflict(
              path,
              "signs off",
              "“"
                  + source
                  + "”, which has no document with the id “"
                  + question.field().id()
                  + "”"));
    } else if (document.get().isPerAgency() || step.owner() instanceof Owner.ByAgency) {
      found.add(Violation.conflict(path, "signs off", "a step that each agency answers"));
    } else if (type.precedes(step.id(), source)) {
      found.add(Violation.conflict(path, "signs off", "“" + source + "”, which comes later"));
    }
  }
}
