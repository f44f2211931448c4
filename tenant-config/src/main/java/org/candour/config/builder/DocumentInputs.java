package org.candour.config.builder;

import static org.candour.config.builder.PathwayStepForm.NAME;
import static org.candour.config.builder.PathwayStepForm.WHO;

import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.candour.config.builder.BuilderForm.Effect;
import org.candour.config.form.FormField;
import org.candour.config.form.FormField.Widget;
import org.candour.config.form.PolicyFormOption;
import org.candour.config.pathway.StepType;
import org.candour.config.tree.PolicyNode;
import org.candour.config.tree.PolicyPath;
import org.candour.domain.pathway.OutsideApproval;
import org.candour.domain.pathway.ReviewDocument;
import org.candour.domain.pathway.Step;
import org.candour.domain.rule.Sentence;

/** What attaching, signing off or publishing a document needs. All three use the document's id. */
final class DocumentInputs extends TypeInputs {
  private static final String DOCUMENT = "document";
  private static final String TITLE = "document-name";
  private static final String HEADINGS = "headings";
  private static final String RELEASE = "release";
  private static final String SIGNS_OFF = "signs off";
  private static final String SIGNED_OFF = "signed-off";

  DocumentInputs(StepPlace place, StepType type, PolicyNode step) {
    super(place, type, step);
  }

  /** Returns the id of the document that the step has now; empty if it has none. */
  private String current() {
    if (type == StepType.PUBLISH) {
      return step.get("publishes").text(DOCUMENT);
    }
    return step.get("asks").children().stream()
        .filter(ask -> type == StepType.ATTACH ? ask.get("takes").is(DOCUMENT) : ask.has(SIGNS_OFF))
        .map(PolicyNode::key)
        .findFirst()
        .orElse("");
  }

  private List<ReviewDocument> all() {
    return place.review().map(ReviewDocument::of).orElse(List.of());
  }

  private List<ReviewDocument> offered() {
    Stream<ReviewDocument> usable =
        type == StepType.SIGN_OFF
            ? place.attached().stream()
            : place.signedOff().stream().filter(document -> place.publishers(document).isEmpty());
    return Stream.concat(usable, all().stream().filter(document -> document.id().equals(current())))
        .distinct()
        .toList();
  }

  @Override
  void fill(FormValues values) {
    PolicyNode question = step.get("asks").get(current());
    values.put(DOCUMENT, current());
    values.put(TITLE, question.text("name"));
    values.put(HEADINGS, String.join("\n", question.texts("template")));
    values.put(RELEASE, step.get("publishes").findText("as").orElse("review"));
    if (!isNew()) {
      return;
    }
    if (type == StepType.ATTACH) {
      values.put(NAME, "Write the report");
      values.put(
          TITLE, all().stream().anyMatch(other -> other.name().equals("Report")) ? "" : "Report");
      values.put(HEADINGS, "Introduction\nWhat happened and why\nFindings\nRecommendations");
      place.reviewer().filter(role -> place.hasReviewer()).ifPresent(role -> values.put(WHO, role));
      return;
    }
    for (ReviewDocument nearest : offered().stream().limit(1).toList()) {
      String verb = type == StepType.SIGN_OFF ? "Sign off the " : "Publish the ";
      values.put(DOCUMENT, nearest.id());
      values.put(NAME, verb + Sentence.nameInSentence(nearest.name()));
    }
    if (type == StepType.SIGN_OFF) {
      Optional<String> decision = place.earlierDecisions().stream().findFirst();
      values.put(WHO, decision.map(id -> place.order.steps().get(id).text(WHO)).orElse(""));
    }
  }

  @Override
  List<FormField> inputs() {
    if (type == StepType.ATTACH) {
      return List.of(
          FormField.text(TITLE, "Name of the document"),
          FormField.of(Widget.LINES, HEADINGS, "Headings for its Word template (optional)")
              .withHint("One on each line."));
    }
    List<PolicyFormOption> documents =
        offered().stream()
            .map(found -> new PolicyFormOption(found.id(), found.name(), ""))
            .toList();
    FormField choice = FormField.select(DOCUMENT, "Which document?", documents);
    if (!current().isEmpty() && !choice.offers(current())) {
      choice =
          choice.withHint("This document has been removed. Select another, or remove this step.");
    }
    return type == StepType.SIGN_OFF
        ? List.of(choice)
        : List.of(
            choice,
            FormField.select(
                RELEASE,
                "What is it published as?",
                PolicyFormOption.listOf(
                    "review", "A review",
                    "bulletin", "A bulletin",
                    "annual report", "An annual report",
                    "guidance", "Guidance")));
  }

  @Override
  List<Effect> effects() {
    return switch (type) {
      case ATTACH ->
          List.of(new Effect("Attached", "The step needs a version. Later versions can be added."));
      case SIGN_OFF ->
          List.of(
              new Effect("Signed off", "The review goes on. Only that version can be published."),
              new Effect(
                  "Sent back for changes",
                  "They say what must change. The author attaches a new version, and they are asked again."));
      default ->
          List.of(
              new Effect(
                  "Published",
                  "The signed-off version is checked for names. Publishing it completes the step."));
    };
  }

  @Override
  String goesOnWith() {
    return type == StepType.SIGN_OFF ? SIGNED_OFF : "";
  }

  @Override
  void apply(Entries entries, PolicyDocument document, PolicyPath path) {
    if (type == StepType.ATTACH) {
      attach(entries, document, path);
      return;
    }
    if (type == StepType.PUBLISH) {
      String release = entries.required(RELEASE, "Select what it is published as");
      document.open(path).open("publishes").set("as", release);
    }
    if (!isNew() && !entries.changed(DOCUMENT)) {
      return;
    }
    Optional<ReviewDocument> chosen =
        offered().stream().filter(found -> entries.is(DOCUMENT, found.id())).findFirst();
    if (chosen.isEmpty()) {
      entries.reject(DOCUMENT, "Select the document");
    } else if (type == StepType.SIGN_OFF) {
      signOff(entries, document, path, chosen.get());
    } else {
      document.open(path).open("publishes").set(DOCUMENT, chosen.get().id());
      for (Step signOff : chosen.get().signOffs()) {
        document.order(path.parent()).require(path.key(), signOff.id());
        for (OutsideApproval approval : OutsideApproval.in(chosen.get().type())) {
          if (approval.reply().of().equals(signOff.id())) {
            document.order(path.parent()).require(path.key(), approval.reply().id());
          }
        }
      }
    }
  }

  private void attach(Entries entries, PolicyDocument document, PolicyPath path) {
    List<String> others =
        all().stream()
            .filter(other -> !other.id().equals(current()))
            .map(ReviewDocument::name)
            .toList();
    String title = entries.name(TITLE, "Enter the name of the document", others);
    String id = isNew() ? document.add(path.child("asks"), title, PolicyNode.empty()) : current();
    if (isNew()) {
      ask(entries, document, path, id, title, DOCUMENT);
    } else if (entries.changed(TITLE)) {
      document.open(path.parent()).children().stream()
          .map(other -> other.get("asks").get(id))
          .filter(question -> question.get("takes").is(DOCUMENT))
          .forEach(question -> QuestionsForm.rename(question, title));
    }
    if (isNew() || entries.changed(HEADINGS)) {
      document.open(path).get("asks").get(id).set("template", entries.lines(HEADINGS));
    }
  }

  private void signOff(
      Entries entries, PolicyDocument document, PolicyPath path, ReviewDocument chosen) {
    PolicyNode changed = document.open(path);
    String author = chosen.step().id();
    String formerAuthor = step.get("asks").get(current()).text(SIGNS_OFF);
    changed.get("asks").remove(current());
    ask(entries, document, path, chosen.id(), chosen.name(), DOCUMENT).set(SIGNS_OFF, author);
    if (isNew()) {
      changed.open("options").set(SIGNED_OFF, "Signed off");
      changed
          .get("options")
          .open("sent-back")
          .set("name", "Sent back for changes")
          .set("reopens", List.of(author));
      ask(entries, document, path, "changes-needed", "What needs to change?", "text")
          .set("means", "something else")
          .set("for", "sent-back");
    }
    changed.get("options").children().stream()
        .filter(option -> option.texts("reopens").contains(formerAuthor))
        .forEach(option -> option.set("reopens", List.of(author)));
    StepOrder order = document.order(path.parent());
    order.require(path.key(), author);
    place.publishers(chosen).forEach(publisher -> order.require(publisher, path.key()));
  }
}
