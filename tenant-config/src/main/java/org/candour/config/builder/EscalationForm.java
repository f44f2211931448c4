package org.candour.config.builder;

import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;
import org.candour.config.builder.Entries.RowKey;
import org.candour.config.form.EditablePolicy;
import org.candour.config.form.FormField;
import org.candour.config.form.FormField.Widget;
import org.candour.config.form.PolicyFormOption;
import org.candour.config.form.SectionNames;
import org.candour.config.tree.PolicyNode;
import org.candour.config.tree.PolicyPath;
import org.candour.domain.rule.Sentence;

/** Adds or changes an escalation route: its stages and the decisions that use it. */
final class EscalationForm extends BuilderForm {
  private static final String LIST = "stage";
  private static final String ROUTE = "if they disagree";
  private static final String NEW_ROLE = "new role";

  /** Line managers hold no role in the policy, so the business unit records what they decide. */
  private static final String MANAGERS = "the line managers of those who disagree";

  private final String id;
  private final PolicyNode route;
  private final SourceInputs source;

  EscalationForm(EditablePolicy policy, String id) {
    super(policy);
    this.id = id;
    this.route = root.get("ladders").get(id);
    this.source = new SourceInputs(policy);
  }

  @Override
  public String title() {
    return id.isEmpty() ? "Add an escalation route" : route.text("name");
  }

  /** Returns every decision, by its document path. */
  private List<PolicyFormOption> decisions() {
    List<PolicyFormOption> decisions = new ArrayList<>();
    PolicyNode reviews = root.get("reviews");
    for (String review : reviews.keys()) {
      StepOrder order =
          StepOrder.asDrawn(policy, PolicyPath.of("reviews").child(review).child("steps"));
      order.steps().keys().stream()
          .filter(step -> order.steps().get(step).has("decision"))
          .map(
              step ->
                  new PolicyFormOption(
                      "reviews." + review + ".steps." + step,
                      order.name(step),
                      SectionNames.nameOf(reviews, review)))
          .forEach(decisions::add);
    }
    return decisions;
  }

  private List<PolicyFormOption> resolvers() {
    List<PolicyFormOption> all = PolicyFormOption.listOf(NEW_ROLE, "A role that is not listed");
    if (!SectionNames.namesExcept(root.get("outside"), "").contains(MANAGERS)) {
      all.addAll(PolicyFormOption.listOf(MANAGERS, Sentence.capitalise(MANAGERS)));
    }
    all.addAll(
        policy.lexicon().options("posts", "bodies", "chairs", "agencies", "tags", "outside"));
    return all;
  }

  private List<String> stageNumbers() {
    return IntStream.range(0, route.items("rungs").size()).mapToObj(Integer::toString).toList();
  }

  private List<RowKey> rows(Entries entries) {
    return entries.rows(LIST, stageNumbers(), id.isEmpty() ? 4 : 1);
  }

  @Override
  void fill(FormValues values) {
    values.put("name", route.text("name"));
    for (String number : stageNumbers()) {
      PolicyNode stage = route.items("rungs").get(Integer.parseInt(number));
      RowKey row = Entries.row(LIST, number);
      values.put(row.field("who"), stage.has("who") ? stage.text("who") : FormField.KEEP);
      if (!values.putAmount(row.field("within"), stage.text("within"))) {
        values.put(row.field("within"), stage.text("within"));
      }
    }
    values.putAll(
        "decisions",
        decisions().stream()
            .map(PolicyFormOption::value)
            .filter(path -> !id.isEmpty() && root.at(PolicyPath.of(path)).text(ROUTE).equals(id))
            .toList());
  }

  @Override
  List<InputGroup> groups(Entries entries) {
    List<InputGroup.Row> stages = new ArrayList<>();
    for (RowKey row : rows(entries)) {
      List<FormField> inputs =
          new ArrayList<>(
              List.of(
                  FormField.select(row.field("who"), "Who resolves it?", resolvers()),
                  FormField.text(row.field("name"), "Name of the role"),
                  FormField.of(
                      Widget.AMOUNT, row.field("within"), "How long do they have? (optional)")));
      if (!row.isNew()) {
        inputs.add(FormField.check(row.field("remove"), "Remove"));
      }
      stages.add(
          new InputGroup.Row(
              "Stage " + (stages.size() + 1),
              inputs,
              "",
              row.isNew() || route.get("rungs").isMapping()
                  ? ""
                  : "ladders." + id + ".rungs[" + row.id() + "]"));
    }
    return List.of(
        InputGroup.of(
            "about", "Name", List.of(FormField.text("name", "Name of the escalation route"))),
        new InputGroup(
            "stages",
            "Stages",
            "A disagreement goes to each stage in turn. The business unit records the outcome for line managers and external organisations.",
            stages,
            "Add more stages",
            List.of()),
        InputGroup.of(
            "decisions",
            "Decisions",
            List.of(
                FormField.of(
                    Widget.BOXES, "decisions", "Which decisions use this route?", decisions()))),
        source.group(id.isEmpty() ? "refuse" : ""));
  }

  @Override
  PolicyPath apply(Entries entries, PolicyDocument document) {
    String name =
        entries.name(
            "name",
            "Enter the name of the escalation route",
            SectionNames.namesExcept(root.get("ladders"), id));
    String routeId =
        id.isEmpty() ? document.add(PolicyPath.of("ladders"), name, PolicyNode.empty()) : id;
    PolicyNode changed = document.root().open("ladders").open(routeId).set("name", name);
    if (id.isEmpty()) {
      source.defineMainRule(
          entries,
          document,
          changed,
          "A disagreement is escalated through the stages of “" + name + "”.",
          "refuse");
    }
    applyStages(entries, document, changed);
    for (PolicyFormOption decision : decisions()) {
      boolean selected = entries.all("decisions").contains(decision.value());
      if (selected != entries.initial().all("decisions").contains(decision.value())) {
        document
            .open(PolicyPath.of(decision.value()))
            .set(ROUTE, selected ? routeId : PanelForm.NOT_SET);
      }
    }
    return changed.path();
  }

  private void applyStages(Entries entries, PolicyDocument document, PolicyNode changed) {
    List<PolicyNode> stages = new ArrayList<>();
    List<RowKey> rows = rows(entries);
    for (RowKey row : rows) {
      if (entries.ticked(row.field("remove")) || entries.isBlank(row, "who", "name", "within")) {
        continue;
      }
      PolicyNode stage =
          row.isNew()
              ? PolicyNode.empty()
              : changed.items("rungs").get(Integer.parseInt(row.id())).orEmpty();
      if (row.isNew() || entries.changed(row.field("who"))) {
        stage.set("one of", "").set("who", resolver(entries, document, row));
      }
      if (entries.amountChanged(row.field("within"))) {
        stage.set(
            "within",
            entries.text(row.field("within")).isEmpty() ? "" : entries.amount(row.field("within")));
        if (entries.text(row.field("within")).isEmpty()) {
          stage.set("including the day", "").set("closed office days count", "");
        } else if (!id.isEmpty() && source.isAnother(entries, stage.has("rule") ? stage : route)) {
          source.cite(
              entries,
              document,
              stage.putIfAbsent("rule", route.text("rule")),
              "This stage of “"
                  + entries.text("name")
                  + "” is due within "
                  + stage.text("within")
                  + ".");
        }
      }
      stages.add(stage);
    }
    if (stages.isEmpty()) {
      entries.reject(rows.get(0).field("who"), "Select who resolves a disagreement first");
    } else if (!stages.equals(changed.items("rungs"))) {
      changed.set("rungs", stages);
    }
  }

  private String resolver(Entries entries, PolicyDocument document, RowKey row) {
    String resolver = entries.required(row.field("who"), "Select who resolves it");
    if (resolver.equals(MANAGERS)) {
      PolicyNode outside = document.root().get("outside");
      return outside.keys().stream()
          .filter(key -> outside.text(key).equals(MANAGERS))
          .findFirst()
          .orElseGet(() -> document.add(PolicyPath.of("outside"), "line managers", MANAGERS));
    }
    return resolver.equals(NEW_ROLE)
        ? PartyChoices.add(entries, document, source, row.field("name"), "posts")
        : resolver;
  }
}
