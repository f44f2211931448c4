package org.candour.config.lint;

import java.util.Optional;
import org.candour.config.error.FrameworkError.Kind;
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
  public void check(Framework framework, Violations found) {
    framework.facts().values().forEach(fact -> outsideStep(fact, found.in("facts")));
    framework
        .appointmentQuestions()
        .values()
        .forEach(ask -> outsideStep(ask, found.in("appointment asks")));
    for (ReviewType type : framework.pathways()) {
      for (PathwayQuestion question : type.referral().questions()) {
        outsideReview(question, found.in("reviews." + type.id() + ".referral.asks"));
      }
      for (Step step : type.steps()) {
        Violations asks = found.in(type, step).in("asks");
        for (PathwayQuestion question : step.questions()) {
          if (type.isOfCase() || !question.isDocument()) {
            outsideReview(question, asks);
          } else if (question.isUpload()) {
            upload(new ReviewDocument(type, step, question), asks.in(question.field().id()));
          } else {
            signOff(type, step, question, asks.in(question.field().id()));
          }
        }
      }
    }
  }

  private static void outsideStep(Field field, Violations found) {
    if (field.kind() == FieldKind.DOCUMENT) {
      found.in(field.id()).conflict(TAKES, "a question outside the steps of a review");
    }
  }

  private static void outsideReview(PathwayQuestion question, Violations found) {
    outsideStep(question.field(), found);
    if (!question.isDocument() && !question.document().equals(DocumentRules.NONE)) {
      found
          .in(question.field().id())
          .conflict(firstKey(question.document()), "an answer that is not a document");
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
    return rules.takesComments() ? "comments from" : "signs off";
  }

  private static void upload(ReviewDocument document, Violations found) {
    if (ReviewDocument.find(document.type(), document.id())
        .filter(first -> !first.step().id().equals(document.step().id()))
        .isPresent()) {
      found.add(Kind.NAME_TWICE, document.id(), "a document", "a document of another step");
    }
    DocumentRules rules = document.rules();
    if (document.isPerAgency() && (!rules.linkedFrom().isEmpty() || rules.takesComments())) {
      found.conflict(
          rules.linkedFrom().isEmpty() ? "comments from" : "linked from",
          "a document that each agency attaches");
    }
    rules.linkedFrom().stream()
        .filter(step -> document.type().step(step).isEmpty())
        .forEach(
            step ->
                found.conflict(
                    "linked from", "“" + step + "”, which is not a step of this review"));
  }

  private static void signOff(
      ReviewType type, Step step, PathwayQuestion question, Violations found) {
    DocumentRules rules = question.document();
    String source = rules.signsOff().orElseThrow();
    if (!firstKey(rules).equals("signs off")) {
      found.conflict(firstKey(rules), "signs off");
    }
    Optional<ReviewDocument> document =
        ReviewDocument.find(type, question.field().id())
            .filter(upload -> upload.step().id().equals(source));
    if (document.isEmpty()) {
      found.conflict(
          "signs off",
          "“" + source + "”, which has no document with the id “" + question.field().id() + "”");
    } else if (document.get().isPerAgency() || step.owner() instanceof Owner.ByAgency) {
      found.conflict("signs off", "a step that each agency answers");
    } else if (type.precedes(step.id(), source)) {
      found.conflict("signs off", "“" + source + "”, which comes later");
    }
  }
}
