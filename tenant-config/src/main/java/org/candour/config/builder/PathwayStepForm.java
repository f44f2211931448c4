package org.candour.config.builder;

import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.candour.config.UploadContext;
import org.candour.config.form.EditablePolicy;
import org.candour.config.form.FormField;
import org.candour.config.form.FormField.Widget;
import org.candour.config.form.ParsedDraft;
import org.candour.config.form.PolicyFieldError;
import org.candour.config.form.PolicyFormOption;
import org.candour.config.pathway.IdleSettings;
import org.candour.config.pathway.PathwayGraph;
import org.candour.config.tree.PolicyNode;
import org.candour.config.tree.PolicyPath;
import org.candour.domain.criteria.Meaning;
import org.candour.domain.rule.Sentence;

/** Adds or changes a step: its name, owner, place in the pathway, deadline and options. */
public final class PathwayStepForm extends BuilderForm {
  /** The field for what the step waits for. */
  public static final String AFTER = "after";

  /** The field for the steps that will wait for a new step. */
  public static final String BEFORE = "before";

  private static final String TASK = "duty";
  private static final String DECISION = "decision";
  private static final String APPROVAL = "endorsement";
  private static final String WHO = "who";
  private static final String NEW_WHO = "who-new";
  private static final String NO_MEETING = "without-meeting";
  private static final String GATE = "gate";

  private final PolicyPath stepsPath;
  private final String id;
  private final PolicyNode step;
  private final StepOrder order;
  private final SourceInputs source;
  private final DeadlineInputs deadline;
  private final OptionInputs decisionOptions;

  PathwayStepForm(EditablePolicy policy, PolicyPath stepsPath, String id) {
    super(policy);
    this.stepsPath = stepsPath;
    this.id = id;
    this.step = root.at(stepsPath).get(id);
    this.order = StepOrder.asDrawn(policy, stepsPath);
    this.source = new SourceInputs(policy);
    this.deadline = new DeadlineInputs(policy, root, stepsPath, id);
    this.decisionOptions =
        new OptionInputs(step.get("options"), order.stepsExcept(id), stepsPath.child(id));
  }

  @Override
  public String title() {
    return id.isEmpty() ? "Add a step" : order.name(id);
  }

  private boolean inReview() {
    return stepsPath.isWithin("reviews");
  }

  private String currentKind() {
    return Stream.of(DECISION, APPROVAL).filter(step::has).findFirst().orElse(TASK);
  }

  private String kind(Entries entries) {
    return id.isEmpty() && inReview() && !entries.text("kind").isEmpty()
        ? entries.text("kind")
        : currentKind();
  }

  private List<PolicyFormOption> owners() {
    return inReview()
        ? options(
            stepsPath, "posts", "bodies", "each", "chairs", "agencies", "tags", "outside", "every")
        : options(stepsPath, "posts", "bodies", "chairs", "agencies", "tags", "outside", "every");
  }

  @Override
  void fill(FormValues values) {
    values.put("kind", currentKind());
    values.put("name", id.isEmpty() ? "" : order.name(id));
    values.put("formal-name", step.has("task") ? step.text(currentKind()) : "");
    values.put(WHO, step.text(WHO));
    values.put("who-type", "posts");
    values.tick(NO_MEETING, step.text("without a meeting").equals("yes"));
    values.putAll(AFTER, StepOrder.links(step, StepOrder.AFTER));
    values.putAll("tells", step.texts("tells"));
    values.put(
        "escalation",
        step.has("if they disagree") ? step.text("if they disagree") : PanelForm.NOT_SET);
    values.put("on", step.text("on"));
    values.tick(GATE, id.isEmpty());
    values.put("silence", step.has("silence means") ? step.text("silence means") : "waits");
    deadline.fill(values);
    decisionOptions.fill(values);
  }

  @Override
  List<InputGroup> groups(Entries entries) {
    List<InputGroup> groups = new ArrayList<>();
    groups.add(InputGroup.of("about", "Name and responsibility", about()));
    groups.add(InputGroup.of("order", "Order", orderInputs()));
    groups.add(InputGroup.of("deadline", "Deadline", deadline.inputs(owners())));
    if (offers(DECISION)) {
      groups.add(
          decisionOptions.group(
              entries,
              FormField.select(
                  "escalation",
                  "Where does a disagreement go?",
                  options(stepsPath, "not set", "ladders"))));
    }
    if (offers(APPROVAL)) {
      groups.add(InputGroup.of("approval", "Approval", approvalInputs()));
    }
    if (offers(TASK)) {
      List<PolicyFormOption> recipients =
          options(
              stepsPath,
              "referrer",
              "each",
              "posts",
              "bodies",
              "chairs",
              "agencies",
              "tags",
              "outside");
      groups.add(
          InputGroup.of(
              "notice",
              "Notifications",
              List.of(
                  FormField.of(
                      Widget.BOXES,
                      "tells",
                      "Who does this task notify? (optional)",
                      recipients))));
    }
    groups.add(source.group(id.isEmpty() ? "refuse" : ""));
    return groups;
  }

  private boolean offers(String kind) {
    return (id.isEmpty() && inReview()) || currentKind().equals(kind);
  }

  private List<FormField> about() {
    List<FormField> inputs = new ArrayList<>();
    inputs.add(
        FormField.text("name", "Name of the step").withHint("For example, Send the meeting pack"));
    if (step.has("task")) {
      inputs.add(FormField.text("formal-name", "Name in rules and explanations"));
    }
    if (id.isEmpty() && inReview()) {
      inputs.add(
          FormField.of(
              Widget.RADIOS,
              "kind",
              "Type of step",
              PolicyFormOption.listOf(
                  TASK, "A task, notice or agency return",
                  DECISION, "A decision between options",
                  APPROVAL, "Approval of an earlier decision")));
    }
    inputs.add(
        FormField.select(
            WHO,
            "Who is responsible?",
            PolicyFormOption.withFirst(NEW_WHO, "Someone who is not listed", owners())));
    inputs.add(FormField.text(NEW_WHO, "Name of the role, panel or organisation"));
    inputs.add(FormField.select("who-type", "What is it?", PartyChoices.TYPES));
    if (offers(DECISION) || offers(APPROVAL)) {
      inputs.add(
          FormField.check(
              NO_MEETING,
              "The panel or group decides this without a meeting: each member is asked to respond"));
    }
    return inputs;
  }

  private List<FormField> orderInputs() {
    List<FormField> inputs = new ArrayList<>();
    inputs.add(
        FormField.of(
                Widget.BOXES, AFTER, "Which steps must be completed first?", order.linksFor(id))
            .withHint(
                step.has(StepOrder.AFTER_ONE_OF)
                    ? "It also waits for one of several steps, which you can change in the text editor."
                    : "If you select none, it starts as soon as the case is referred."));
    if (id.isEmpty() && !order.steps().keys().isEmpty()) {
      inputs.add(
          FormField.of(
                  Widget.BOXES,
                  BEFORE,
                  "Which steps must wait for this one?",
                  order.stepsExcept(id))
              .withHint(
                  "Other steps run in parallel with it. Making a statutory step wait weakens a national rule, and needs a reason."));
    }
    return inputs;
  }

  private List<FormField> approvalInputs() {
    List<PolicyFormOption> decisions =
        order.stepsExcept(id).stream()
            .filter(other -> order.steps().get(other.value()).has(DECISION))
            .toList();
    List<FormField> inputs = new ArrayList<>();
    inputs.add(FormField.select("on", "Which decision is approved or sent back?", decisions));
    if (id.isEmpty()) {
      inputs.add(
          FormField.check(GATE, "The steps that follow that decision wait for this approval"));
    }
    inputs.add(
        FormField.select(
            "silence",
            "What happens if there is no response by the deadline?",
            PolicyFormOption.listOf(
                "waits",
                "The review waits",
                "agrees",
                "It counts as approval",
                "refuses",
                "The decision is sent back",
                PanelForm.NOT_SET,
                "Not set")));
    return inputs;
  }

  @Override
  PolicyPath apply(Entries entries, PolicyDocument document) {
    String kind = kind(entries);
    String name =
        entries.name(
            "name",
            "Enter the name of the step",
            order.stepsExcept(id).stream().map(PolicyFormOption::label).toList());
    String stepId = id.isEmpty() ? document.add(stepsPath, name, PolicyNode.empty()) : id;
    PolicyNode changed = document.open(stepsPath).open(stepId);
    if (entries.changed("name")) {
      changed.set(step.has("task") ? "task" : kind, name);
    }
    if (step.has("task") && entries.changed("formal-name")) {
      changed.set(
          kind,
          entries.name("formal-name", "Enter the name used in rules and explanations", List.of()));
    }
    changed.set(WHO, owner(entries, document));
    if (entries.ticked(NO_MEETING)
        && (kind.equals(TASK) || !document.root().get("bodies").has(changed.text(WHO)))) {
      entries.reject(
          NO_MEETING, "Untick this, unless the step is a decision or approval by a panel or group");
    }
    if (entries.changed(NO_MEETING)) {
      changed.set("without a meeting", entries.ticked(NO_MEETING) ? "yes" : "");
    }
    applyOrder(entries, document, stepId);
    if (id.isEmpty()) {
      source.defineMainRule(entries, document, changed, sentence(entries), "refuse");
    } else {
      PolicyDocument.reword(changed, sentence(entries.initial()), sentence(entries));
    }
    switch (kind) {
      case DECISION -> {
        decisionOptions.apply(entries, changed.open("options"));
        changed.set(
            "if they disagree", entries.required("escalation", "Select where a disagreement goes"));
        if (id.isEmpty()) {
          askForReasons(entries, document, changed, "Reasons for the decision");
        }
      }
      case APPROVAL -> applyApproval(entries, document, stepId);
      default -> applyTask(entries, changed);
    }
    if (id.isEmpty()) {
      StepRelinker relinker = new StepRelinker(document.open(stepsPath));
      relinker.insert(stepId, entries.all(BEFORE));
      if (kind.equals(APPROVAL) && entries.ticked(GATE)) {
        relinker.holdFor(stepId);
      }
      if (kind.equals(APPROVAL)) {
        entries.all(BEFORE).stream()
            .filter(relinker::hasChangedBranch)
            .findFirst()
            .ifPresent(
                later ->
                    entries.reject(
                        BEFORE,
                        "“"
                            + order.name(later)
                            + "” is also needed in cases that never reach this approval. Clear its box, or select another decision"));
      }
    }
    deadline.apply(entries, document, changed);
    if (entries.changed(AFTER, BEFORE, "on")
        && !order.isInCycle(stepId)
        && new StepOrder(document.open(stepsPath)).isInCycle(stepId)) {
      entries.reject(
          AFTER,
          "These steps would wait for each other, so none could start. To repeat a step, give a decision an option that goes back to it");
    }
    return stepsPath.child(stepId);
  }

  @Override
  List<PolicyFieldError> objections(String edited) {
    List<IdleSettings.Finding> known = idleSettings(policy.yaml());
    return idleSettings(edited).stream()
        .filter(finding -> known.stream().noneMatch(finding::isLike))
        .map(
            finding ->
                new PolicyFieldError(finding.deadline() ? "deadline" : AFTER, finding.message()))
        .limit(1)
        .toList();
  }

  private List<IdleSettings.Finding> idleSettings(String text) {
    return ParsedDraft.of(text, UploadContext.unknown()).lenientFramework().stream()
        .flatMap(framework -> framework.pathways().stream())
        .filter(review -> PathwayGraph.stepsPath(review).equals(stepsPath.text()))
        .flatMap(
            review ->
                review.steps().stream()
                    .flatMap(other -> new IdleSettings(review, other).findings()))
        .toList();
  }

  private String sentence(Entries entries) {
    String owner =
        entries.is(WHO, NEW_WHO) ? entries.text(NEW_WHO) : label(owners(), entries.text(WHO));
    return "Responsibility for “" + entries.text("name") + "”: " + Sentence.withFullStop(owner);
  }

  private String owner(Entries entries, PolicyDocument document) {
    return entries.is(WHO, NEW_WHO)
        ? PartyChoices.add(
            entries, document, source, NEW_WHO, entries.required("who-type", "Select what it is"))
        : entries.required(WHO, "Select who is responsible");
  }

  private void applyOrder(Entries entries, PolicyDocument document, String stepId) {
    PolicyNode own = document.open(stepsPath).get(stepId);
    if (entries.changed(AFTER)) {
      StepOrder.setLinks(own, StepOrder.AFTER, entries.all(AFTER));
    }
    if (id.isEmpty()) {
      StepOrder written = new StepOrder(root.at(stepsPath));
      List<String> later =
          written.steps().keys().stream().filter(entries.all(BEFORE)::contains).toList();
      later.stream()
          .findFirst()
          .or(() -> written.firstBelow(entries.all(AFTER)))
          .ifPresent(first -> document.placeAbove(stepsPath.child(stepId), stepsPath.child(first)));
      boolean laterStays =
          later.stream().anyMatch(other -> order.steps().get(other).has("even when closed"));
      // An approval outlasts an ending by its own decision without being told to.
      boolean stays =
          kind(entries).equals(APPROVAL)
              ? order.steps().get(entries.text("on")).text("even when closed").equals("yes")
              : order.followsClosure(entries.all(AFTER)) || laterStays;
      if (stays) {
        own.set("even when closed", "yes");
      }
    }
  }

  private void applyTask(Entries entries, PolicyNode changed) {
    if (entries.changed("tells")) {
      changed.set("tells", entries.all("tells"));
      if (!changed.has("tells")) {
        changed.remove("notice says");
      }
    }
    if (id.isEmpty() && entries.text(WHO).matches("(each|every) .*")) {
      changed
          .open("answers")
          .set("given", "Information provided")
          .set("nothing-held", "No information held");
    }
  }

  private void applyApproval(Entries entries, PolicyDocument document, String stepId) {
    PolicyNode changed = document.open(stepsPath).open(stepId);
    String decision = entries.required("on", "Select the decision that is approved");
    changed.set("on", decision);
    changed.set(
        "silence means",
        entries.required("silence", "Select what happens if there is no response"));
    if (id.isEmpty()) {
      List<String> others = new ArrayList<>(entries.all(AFTER));
      others.remove(decision);
      StepOrder.setLinks(changed, StepOrder.AFTER, others);
      changed.open("outcomes").open("approved").set("name", "Approved").set("then", "goes on");
      changed.open("outcomes").open("sent-back").set("name", "Sent back").set("then", "goes back");
      askForReasons(entries, document, changed, "Why is it being sent back?")
          .set("for", "sent-back");
    }
  }

  private PolicyNode askForReasons(
      Entries entries, PolicyDocument document, PolicyNode added, String wording) {
    PolicyNode question =
        added.open("asks").open("reasons").set("name", wording).set("takes", "text");
    question.set("means", Meaning.REASONS.keyword());
    QuestionsForm.require(policy, entries, document, question, wording);
    return question;
  }
}
