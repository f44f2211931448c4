package org.candour.config.builder;

import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;
import org.candour.config.builder.Entries.RowKey;
import org.candour.config.builder.Input.Widget;
import org.candour.config.form.EditablePolicy;
import org.candour.config.form.PolicyFormOption;
import org.candour.domain.rule.Sentence;

/** Adds or changes an escalation route: its stages and the decisions that use it. */
final class EscalationForm extends BuilderForm {
  private static final String LIST = "stage";
  private static final String ROUTE = "if they disagree";
  private static final String NEW_ROLE = "new role";

  /** Line managers hold no role in the policy, so the business unit records what they decide. */
  private static final String MANAGERS = "the line managers of those who disagree";

  private final String id;
  private final Node route;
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
    Node reviews = root.get("reviews");
    for (String review : reviews.keys()) {
      StepOrder order = new StepOrder(reviews.get(review).get("steps"));
      order.steps().keys().stream()
          .filter(step -> order.steps().get(step).has("decision"))
          .map(
              step ->
                  new PolicyFormOption(
                      "reviews." + review + ".steps." + step,
                      order.name(step),
                      reviews.nameOf(review)))
          .forEach(decisions::add);
    }
    return decisions;
  }

  private List<PolicyFormOption> resolvers() {
    List<PolicyFormOption> all = Input.optionsOf(NEW_ROLE, "A role that is not listed");
    if (!root.get("outside").namesExcept("").contains(MANAGERS)) {
      all.addAll(Input.optionsOf(MANAGERS, Sentence.capitalise(MANAGERS)));
    }
    all.addAll(options("", "posts", "bodies", "chairs", "agencies", "tags", "outside"));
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
      Node stage = Node.of(route.items("rungs").get(Integer.parseInt(number)));
      RowKey row = Entries.row(LIST, number);
      values.put(row.field("who"), stage.has("who") ? stage.text("who") : Input.KEEP);
      if (!values.putAmount(row.field("within"), stage.text("within"))) {
        values.put(row.field("within"), stage.text("within"));
      }
    }
    values.putAll(
        "decisions",
        decisions().stream()
            .map(PolicyFormOption::value)
            .filter(path -> !id.isEmpty() && root.at(path).text(ROUTE).equals(id))
            .toList());
  }

  @Override
  List<InputGroup> groups(Entries entries) {
    List<InputGroup.Row> stages = new ArrayList<>();
    for (RowKey row : rows(entries)) {
      List<Input> inputs =
          new ArrayList<>(
              List.of(
                  Input.select(row.field("who"), "Who resolves it?", resolvers()),
                  Input.text(row.field("name"), "Name of the role"),
                  Input.of(
                      Widget.AMOUNT, row.field("within"), "How long do they have? (optional)")));
      if (!row.isNew()) {
        inputs.add(Input.check(row.field("remove"), "Remove"));
      }
      stages.add(
          new InputGroup.Row(
              "Stage " + (stages.size() + 1),
              inputs,
              "",
              row.isNew() || route.isMapping("rungs")
                  ? ""
                  : "ladders." + id + ".rungs[" + row.id() + "]"));
    }
    return List.of(
        InputGroup.of("about", "Name", List.of(Input.text("name", "Name of the escalation route"))),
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
                Input.of(
                    Widget.BOXES, "decisions", "Which decisions use this route?", decisions()))),
        source.group(id.isEmpty() ? "refuse" : ""));
  }

  @Override
  String apply(Entries entries, PolicyDocument document) {
    String name =
        entries.name(
            "name", "Enter the name of the escalation route", root.get("ladders").namesExcept(id));
    String routeId = id.isEmpty() ? document.add("ladders", name, Node.empty()) : id;
    Node changed = document.open("ladders").open(routeId).set("name", name);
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
        document.open(decision.value()).set(ROUTE, selected ? routeId : PanelForm.NOT_SET);
      }
    }
    return "ladders." + routeId;
  }

  private void applyStages(Entries entries, PolicyDocument document, Node changed) {
    List<Object> stages = new ArrayList<>();
    List<RowKey> rows = rows(entries);
    for (RowKey row : rows) {
      if (entries.ticked(row.field("remove")) || entries.isBlank(row, "who", "name", "within")) {
        continue;
      }
      Node stage =
          row.isNew()
              ? Node.empty()
              : Node.of(changed.items("rungs").get(Integer.parseInt(row.id())));
      if (row.isNew() || entries.changed(row.field("who"))) {
        stage.set("one of", "").set("who", resolver(entries, document, row));
      }
      if (entries.amountChanged(row.field("within"))) {
        stage.set(
            "within",
            entries.text(row.field("within")).isEmpty() ? "" : entries.amount(row.field("within")));
        if (entries.text(row.field("within")).isEmpty()) {
          stage.set("including the day", "").set("closed office days count", "");
        }
      }
      stages.add(stage.entries());
    }
    if (stages.isEmpty()) {
      entries.reject(rows.get(0).field("who"), "Select who resolves a disagreement first");
    } else if (!stages.equals(changed.items("rungs"))) {
      changed.set("rungs", stages);
    }
  }

  private String resolver(Entries entries, PolicyDocument document, RowKey row) {
    String who = entries.required(row.field("who"), "Select who resolves it");
    if (who.equals(MANAGERS)) {
      Node outside = document.root().get("outside");
      return outside.keys().stream()
          .filter(key -> outside.text(key).equals(MANAGERS))
          .findFirst()
          .orElseGet(() -> document.add("outside", "line managers", MANAGERS));
    }
    return who.equals(NEW_ROLE)
        ? PartyChoices.add(entries, document, source, row.field("name"), "posts")
        : who;
  }
}
