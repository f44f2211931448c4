package org.candour.config.builder;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.candour.config.form.DefaultSource;
import org.candour.config.form.EditablePolicy;
import org.candour.config.form.FormField;
import org.candour.config.form.FormField.Widget;
import org.candour.config.form.PolicyFieldError;
import org.candour.config.form.PolicyFormOption;
import org.candour.config.form.RuleForm;
import org.candour.config.form.SectionNames;
import org.candour.config.form.SharedRule;
import org.candour.config.pathway.StepType;
import org.candour.config.tree.PolicyNode;
import org.candour.config.tree.PolicyPath;
import org.candour.domain.pathway.EndorsementOutcome.Effect;
import org.candour.domain.rule.Sentence;

/** Adds or changes a step: what every type has, around the {@link TypeInputs} of its own. */
public final class PathwayStepForm extends BuilderForm {
  /** The field for what the step waits for. */
  public static final String AFTER = "after";

  /** The field for the steps that will wait for a new step. */
  public static final String BEFORE = "before";

  static final String NAME = "name";
  static final String WHO = "who";

  private static final String NEW_WHO = "who-new";
  private static final String FORMAL_NAME = "formal-name";
  private static final String NO_MEETING = "without-meeting";
  private static final String ESCALATION = "escalation";
  private static final String GUIDANCE = "guidance";
  private static final String ANSWERS = "answers";

  private final StepPlace place;
  private final StepType type;
  private final String id;
  private final PolicyNode step;
  private final StepOrder order;
  private final TypeInputs typeInputs;
  private final SourceInputs source;
  private final DeadlineInputs deadline;
  private final ReminderInputs reminders;

  /** Creates the form for a step, or for a new one if the id is empty. */
  PathwayStepForm(StepPlace place, StepType type, String id) {
    super(place.policy);
    this.place = place;
    this.type = type;
    this.id = id;
    this.step = root.at(place.stepsPath).get(id);
    this.order = place.order;
    this.typeInputs = TypeInputs.of(place, type, step);
    this.source = new SourceInputs(policy);
    this.deadline = new DeadlineInputs(policy, root, place.stepsPath, id);
    this.reminders = new ReminderInputs(policy, step);
  }

  @Override
  public String title() {
    return id.isEmpty() ? type.label() : order.name(id);
  }

  @Override
  public String caption() {
    return id.isEmpty() ? place.caption() : place.reviewName() + ": " + type.label();
  }

  @Override
  public List<Effect> effects() {
    return id.isEmpty() ? typeInputs.effects() : List.of();
  }

  private boolean isDuty() {
    return type.key().equals("duty");
  }

  private boolean isDecision() {
    return type.key().equals("decision");
  }

  /** A role that is filled for each review can own a step only if this review fills it. */
  private List<PolicyFormOption> parties() {
    return options(place.stepsPath, "posts", "bodies", "chairs", "agencies", "tags", "outside")
        .stream()
        .filter(
            party ->
                !root.get("posts").get(party.value()).get("per review").is("yes")
                    || place.reviewer().filter(party.value()::equals).isPresent())
        .toList();
  }

  private List<PolicyFormOption> owners() {
    if (type == StepType.OUTSIDE_APPROVAL) {
      return PolicyFormOption.withFirst(
          NEW_WHO, "An outside body that is not listed", options(place.stepsPath, "outside"));
    }
    if (type != StepType.ASK_AGENCIES) {
      return PolicyFormOption.withFirst(
          NEW_WHO,
          "Someone who is not listed",
          parties().stream().filter(party -> canOwn(party.value())).toList());
    }
    return place.inReview()
        ? options(place.stepsPath, "each", "every")
        : options(place.stepsPath, "every");
  }

  /** Contact with people is closed to groups and agencies, other than the business unit. */
  private boolean canOwn(String party) {
    return root.get("posts").has(party)
        || step.text(WHO).equals(party)
        || place
            .review()
            .flatMap(review -> review.step(id))
            .flatMap(own -> own.items().people())
            .isEmpty();
  }

  @Override
  void fill(FormValues values) {
    values.put(NAME, id.isEmpty() ? "" : order.name(id));
    values.put(FORMAL_NAME, step.has("task") ? step.text(type.key()) : "");
    values.put(WHO, id.isEmpty() ? place.businessUnit() : step.text(WHO));
    values.put("who-type", "posts");
    values.tick(NO_MEETING, step.text("without a meeting").equals("yes"));
    values.putAll(
        AFTER, id.isEmpty() ? place.awaitedBy(type) : StepOrder.links(step, StepOrder.AFTER));
    values.putAll(BEFORE, place.waitingFor(type));
    values.put(ESCALATION, step.findText("if they disagree").orElse(PanelForm.NOT_SET));
    values.put(GUIDANCE, String.join("\n", step.texts(GUIDANCE)));
    values.put(ANSWERS, String.join("\n", SectionNames.namesExcept(step.get(ANSWERS), "")));
    values.put(RuleForm.SAYS, source.definition(step).text("says"));
    typeInputs.fill(values);
    if (id.isEmpty() && otherNames().contains(values.text(NAME))) {
      values.put(NAME, "");
    }
    String above =
        place.awaitedBy(type).stream().map(StepOrder::stepOf).findFirst().orElse("referral");
    deadline.fill(values, type == StepType.ASK_AGENCIES ? DeadlineInputs.REQUEST : above);
    reminders.fill(values);
  }

  private List<String> otherNames() {
    return order.stepsExcept(id).stream().map(PolicyFormOption::label).toList();
  }

  @Override
  List<InputGroup> groups(Entries entries) {
    List<InputGroup> groups = new ArrayList<>();
    groups.add(InputGroup.of("about", "", about()));
    groups.addAll(deadline.groups(parties()));
    groups.add(InputGroup.of("source", "", source.citationInputs()));
    groups.add(InputGroup.folded("order", "Change the order", "", orderInputs()));
    groups.add(InputGroup.folded("reminders", "Reminders", "", reminders.inputs()));
    groups.add(
        InputGroup.folded(
            "wording",
            "Guidance, wording and other settings",
            id.isEmpty()
                ? ""
                : "Saving keeps any setting that this page does not show. You can change those in the text editor.",
            otherInputs()));
    return groups;
  }

  private List<FormField> about() {
    List<FormField> inputs = new ArrayList<>(typeInputs.inputs());
    String question =
        switch (type) {
          case ASK_AGENCIES -> "Which agencies are asked?";
          case DECISION -> "Who decides?";
          case APPROVAL -> "Who approves it?";
          case OUTSIDE_APPROVAL -> "Which outside body approves it?";
          case SIGN_OFF -> "Who signs it off?";
          default -> "Who does it?";
        };
    inputs.add(FormField.select(WHO, question, owners()));
    if (type == StepType.OUTSIDE_APPROVAL) {
      inputs.add(FormField.text(NEW_WHO, "Name of the outside body"));
    } else if (type != StepType.ASK_AGENCIES) {
      inputs.add(FormField.text(NEW_WHO, "Name of the role, panel or organisation"));
      inputs.add(FormField.select("who-type", "What is it?", PartyChoices.TYPES));
    }
    inputs.add(FormField.text(NAME, "Name of the step"));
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
    if (id.isEmpty()) {
      inputs.add(
          FormField.of(
                  Widget.BOXES,
                  BEFORE,
                  "Which steps must wait for this one?",
                  order.stepsExcept(id).stream()
                      .filter(other -> place.canWait(other.value()))
                      .toList())
              .withHint(
                  "Other steps run in parallel with it. Making a statutory step wait weakens a national rule, and needs a reason."));
    }
    return inputs;
  }

  private List<FormField> otherInputs() {
    List<FormField> inputs = new ArrayList<>();
    inputs.add(
        FormField.of(Widget.LINES, GUIDANCE, "Guidance (optional)")
            .withHint("It is shown on the step’s page. Each line is a paragraph."));
    if (step.has(ANSWERS) || Set.of(StepType.TASK, StepType.NOTIFY).contains(type)) {
      inputs.add(
          FormField.of(Widget.LINES, ANSWERS, "Ways to complete it (optional)")
              .withHint("One on each line, such as Agreed and Not needed."));
    }
    if (isDecision()) {
      inputs.add(
          FormField.select(
              ESCALATION,
              "Where does a disagreement go?",
              options(place.stepsPath, "not set", "ladders")));
    }
    if (!isDuty() && type != StepType.OUTSIDE_APPROVAL) {
      inputs.add(
          FormField.check(
              NO_MEETING,
              "The panel or group decides this without a meeting: each member is asked to respond"));
    }
    if (step.has("task")) {
      inputs.add(FormField.text(FORMAL_NAME, "Name in rules and explanations"));
    }
    inputs.addAll(
        id.isEmpty()
            ? SourceInputs.ruleInputs("refuse")
            : List.of(FormField.text(RuleForm.SAYS, "What does your document say?")));
    return inputs;
  }

  @Override
  PolicyPath apply(Entries entries, PolicyDocument document) {
    if (id.isEmpty()) {
      place.whyNot(type).ifPresent(why -> entries.reject("", "This step cannot go here. " + why));
    }
    String name = entries.name(NAME, "Enter the name of the step", otherNames());
    String stepId = id.isEmpty() ? document.add(place.stepsPath, name, PolicyNode.empty()) : id;
    PolicyPath path = place.stepsPath.child(stepId);
    PolicyNode changed = document.open(path);
    Optional<StepRelinker> aroundApproval =
        type == StepType.APPROVAL && !id.isEmpty()
            ? Optional.of(new StepRelinker(document.open(place.stepsPath)))
            : Optional.empty();
    if (id.isEmpty() || entries.changed(NAME)) {
      StepOrder.setName(changed, type.key(), name);
    }
    changed.set(WHO, owner(entries, document));
    if (id.isEmpty() || entries.changed(AFTER)) {
      StepOrder.setLinks(changed, StepOrder.AFTER, entries.all(AFTER));
    }
    if (id.isEmpty()) {
      place(entries, document, path);
      source.defineMainRule(entries, document, changed, sentence(entries), "refuse");
    } else {
      PolicyDocument.reword(changed, sentence(entries.initial()), sentence(entries));
    }
    typeInputs.apply(entries, document, path);
    applyOthers(entries, document, changed);
    if (id.isEmpty()) {
      relink(entries, document, stepId);
    }
    aroundApproval
        .filter(relinker -> relinker.hasChangedBranch(id))
        .ifPresent(relinker -> keepOthersInPlace(entries, relinker));
    deadline.apply(entries, document, changed);
    reminders.apply(entries, document, changed);
    if (!order.isInCycle(stepId) && document.order(place.stepsPath).isInCycle(stepId)) {
      entries.reject(
          AFTER,
          "These steps would wait for each other, so none could start. To repeat a step, give a decision an outcome that goes back to it");
    }
    return path;
  }

  private void applyOthers(Entries entries, PolicyDocument document, PolicyNode changed) {
    if (step.has("task") && entries.changed(FORMAL_NAME)) {
      changed.set(
          type.key(),
          entries.name(FORMAL_NAME, "Enter the name used in rules and explanations", List.of()));
    }
    if (entries.ticked(NO_MEETING) && !document.root().get("bodies").has(changed.text(WHO))) {
      entries.reject(NO_MEETING, "Untick this, unless a panel or group decides");
    }
    if (entries.changed(NO_MEETING)) {
      changed.set("without a meeting", entries.ticked(NO_MEETING) ? "yes" : "");
    }
    if (isDecision()) {
      changed.set(
          "if they disagree", entries.required(ESCALATION, "Select where a disagreement goes"));
    }
    if (entries.changed(GUIDANCE)) {
      changed.set(GUIDANCE, entries.lines(GUIDANCE));
    }
    if (isDuty() && entries.changed(ANSWERS)) {
      changed.set(
          ANSWERS,
          entries.lines(ANSWERS).isEmpty()
              ? ""
              : QuestionsForm.answers(entries, ANSWERS, step.get(ANSWERS)));
    }
    if (!id.isEmpty() && entries.changed(RuleForm.SAYS)) {
      entries.required(RuleForm.SAYS, "Enter what your document says, in one sentence");
      // New wording says what the same document says, unless the author names another.
      if (!DefaultSource.isUnnamed(entries.submission())) {
        source.cite(entries, document, changed, entries.sentence(RuleForm.SAYS));
      }
    }
  }

  /** New wording applies to this step alone, even if others share its rule. */
  @Override
  String complete(String edited, Entries entries) {
    String text = super.complete(edited, entries);
    if (id.isEmpty() || !entries.changed(RuleForm.SAYS)) {
      return text;
    }
    PolicyPath path = place.stepsPath.child(id);
    EditablePolicy changed = EditablePolicy.of(text).orElseThrow(IllegalArgumentException::new);
    String rule = changed.ruleAt(path).orElseThrow(IllegalArgumentException::new);
    return new SharedRule(changed, rule).rewordAt(path.text(), entries.text(RuleForm.SAYS));
  }

  @Override
  List<PolicyFieldError> objections(String edited) {
    return place.idleSettingAdded(edited).stream()
        .map(
            finding ->
                new PolicyFieldError(finding.deadline() ? "deadline" : AFTER, finding.message()))
        .toList();
  }

  private String sentence(Entries entries) {
    String owner =
        entries.is(WHO, NEW_WHO) ? entries.text(NEW_WHO) : label(owners(), entries.text(WHO));
    return "Responsibility for “" + entries.text(NAME) + "”: " + Sentence.withFullStop(owner);
  }

  private String owner(Entries entries, PolicyDocument document) {
    return entries.is(WHO, NEW_WHO)
        ? PartyChoices.add(
            entries,
            document,
            source,
            NEW_WHO,
            type == StepType.OUTSIDE_APPROVAL
                ? "outside"
                : entries.required("who-type", "Select what it is"))
        : entries.required(WHO, "Select who is responsible");
  }

  /** Gives a new step its place in the text and its stage. */
  private void place(Entries entries, PolicyDocument document, PolicyPath path) {
    PolicyNode own = document.open(path);
    StepOrder written = new StepOrder(root.at(place.stepsPath));
    List<String> later =
        written.steps().keys().stream().filter(entries.all(BEFORE)::contains).toList();
    later.stream()
        .findFirst()
        .or(() -> written.firstBelow(entries.all(AFTER)))
        .ifPresent(first -> document.placeAbove(path, place.stepsPath.child(first)));
    document.order(place.stepsPath).takeStageFromAbove(path.key());
    boolean laterStays =
        later.stream().anyMatch(other -> order.steps().get(other).has("even when closed"));
    // An approval outlasts an ending by its own decision without being told to.
    boolean stays =
        type == StepType.APPROVAL
            ? order.steps().get(entries.text("on")).text("even when closed").equals("yes")
            : order.followsClosure(entries.all(AFTER)) || laterStays;
    if (stays) {
      own.set("even when closed", "yes");
    }
  }

  private void keepOthersInPlace(Entries entries, StepRelinker relinker) {
    relinker.keepOthersInPlace(id);
    for (PolicyFormOption other : order.stepsExcept(id)) {
      if (relinker.hasChangedBranch(other.value())) {
        entries.reject(
            AFTER,
            order.quoted(other.value())
                + " would then follow different outcomes. Change the order of that step first");
      }
    }
  }

  /** Makes the steps below a new one wait for it. A statutory step follows any decision. */
  private void relink(Entries entries, PolicyDocument document, String added) {
    StepRelinker relinker = new StepRelinker(document.open(place.stepsPath));
    List<String> later = entries.all(BEFORE);
    relinker.insert(added, later);
    if (type == StepType.APPROVAL) {
      relinker.holdFor(added);
      for (String moved : later.stream().filter(relinker::hasChangedBranch).toList()) {
        entries.reject(
            BEFORE,
            order.quoted(moved)
                + " is also needed in cases that never reach this approval. Clear its box, or select another decision");
      }
    } else if (!typeInputs.goesOnWith().isEmpty()) {
      // A step that other branches need too would lapse with an outcome that they never reach.
      StepOrder now = document.order(place.stepsPath);
      later.stream()
          .filter(other -> type == StepType.SIGN_OFF || !place.isStatutory(other))
          .filter(other -> relinker.appliesWhenever(added, other))
          .forEach(other -> now.follow(other, added, List.of(typeInputs.goesOnWith())));
    }
  }
}
