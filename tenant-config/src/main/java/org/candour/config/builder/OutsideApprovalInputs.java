package org.candour.config.builder;

import static org.candour.config.builder.PathwayStepForm.NAME;
import static org.candour.config.builder.PathwayStepForm.WHO;

import java.util.List;
import org.candour.config.builder.BuilderForm.Effect;
import org.candour.config.form.FormField;
import org.candour.config.form.SectionNames;
import org.candour.config.pathway.StepType;
import org.candour.config.tree.PolicyNode;
import org.candour.config.tree.PolicyPath;
import org.candour.domain.pathway.OutsideApproval;
import org.candour.domain.pathway.Owner;
import org.candour.domain.rule.Sentence;

/**
 * What an outside body's approval needs. The form's own step is the reply, and the notice that
 * sends the document is added above it.
 */
final class OutsideApprovalInputs extends TypeInputs {

  OutsideApprovalInputs(StepPlace place, StepType type, PolicyNode step) {
    super(place, type, step);
  }

  @Override
  void fill(FormValues values) {
    if (isNew()) {
      values.put(NAME, "Record the outside body’s reply");
      values.put(WHO, "");
    }
  }

  @Override
  List<FormField> inputs() {
    return List.of();
  }

  @Override
  List<Effect> effects() {
    return List.of(
        new Effect(
            "Sent",
            "In a step above this one, the business unit records that it has sent the document. Candour does not email the outside body."),
        new Effect("Publish", "The document can be published. Publication waits for the reply."),
        new Effect(
            "Amend, then publish", "Publishing needs a newer signed-off version, or a reason."),
        new Effect(
            "Resubmit", "The document is written, signed off and sent again. Actions carry on."));
  }

  @Override
  void apply(Entries entries, PolicyDocument document, PolicyPath path) {
    String body = document.open(path).text(WHO);
    if (!document.root().get("outside").has(body)) {
      entries.reject(WHO, "Select the outside body");
    } else if (isNew()) {
      place.toSendOutside().ifPresent(signed -> addPair(document, path, signed, body));
    } else if (entries.changed(WHO)) {
      place
          .review()
          .flatMap(review -> OutsideApproval.repliedAt(review, path.key()))
          .ifPresent(approval -> readdress(document, path, approval, body));
    }
  }

  private void addPair(
      PolicyDocument document, PolicyPath path, StepPlace.SignedOff signed, String body) {
    PolicyNode reply = document.open(path);
    String to = nameInSentence(document, body);
    String name = signed.document().name();
    String task = "Send the " + Sentence.nameInSentence(name) + " to " + to;
    PolicyNode sending =
        PolicyNode.empty()
            .set("duty", name + " sent to " + to)
            .set("task", task)
            .set("done", name + " sent to " + to)
            .set(WHO, place.businessUnit())
            .set("tells", List.of(body));
    sending.putAll(reply.only(List.of(StepOrder.AFTER, "rule", "stage", "even when closed")));
    String sendingId = document.add(path.parent(), task, sending);
    document.placeAbove(path.parent().child(sendingId), path);
    StepOrder order = document.order(path.parent());
    order.require(sendingId, signed.signOff().id());

    reply.set("done", "Reply from " + to + " recorded");
    reply.set("on", signed.signOff().id()).set("silence means", "waits");
    StepOrder.setLinks(reply, StepOrder.AFTER, List.of(sendingId));
    PolicyNode outcomes = reply.open("outcomes");
    outcomes.open("publish").set("name", "Publish").set("then", "goes on");
    outcomes
        .open("amend")
        .set("name", "Amend, then publish")
        .set("then", "goes on")
        .set("needs a new version", "yes");
    outcomes
        .open("resubmit")
        .set("name", "Resubmit")
        .set("then", "goes back")
        .set("reopens", List.of(signed.document().step().id()))
        .set("the rest stands", "yes");
    String letter = "Letter from " + to;
    document.add(
        path.child("asks"),
        letter,
        PolicyNode.empty().set("name", letter).set("takes", "document"));
    place.publishers(signed.document()).forEach(publisher -> order.require(publisher, path.key()));
  }

  /** The body that replies also receives the document, so the generated names change too. */
  private void readdress(
      PolicyDocument document, PolicyPath path, OutsideApproval approval, String body) {
    PolicyNode reply = document.open(path);
    PolicyNode sending = document.open(path.parent().child(approval.sending().id()));
    sending.set(
        "tells",
        sending.texts("tells").stream().map(to -> to.equals(step.text(WHO)) ? body : to).toList());
    String was = approval.reply().owner().displayText();
    String now = nameInSentence(document, body);
    for (String key : List.of("duty", "task", "done")) {
      sending.findText(key).ifPresent(text -> sending.set(key, text.replace(was, now)));
    }
    reply.findText("done").ifPresent(text -> reply.set("done", text.replace(was, now)));
    for (PolicyNode question : reply.get("asks").children()) {
      question.findText("name").ifPresent(text -> question.set("name", text.replace(was, now)));
    }
  }

  private static String nameInSentence(PolicyDocument document, String body) {
    return new Owner.Outside(SectionNames.nameOf(document.root().get("outside"), body))
        .displayText();
  }
}
