package org.candour.config.builder;

import java.util.ArrayList;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;
import org.candour.config.builder.Entries.RowKey;
import org.candour.config.form.EditablePolicy;
import org.candour.config.form.FormField;
import org.candour.config.form.FormField.Widget;
import org.candour.config.form.NameValidator;
import org.candour.config.form.PolicyFormOption;
import org.candour.config.form.PolicyIdGenerator;
import org.candour.config.form.ReturnQuestions;
import org.candour.config.form.RuleDefaults;
import org.candour.config.form.SectionNames;
import org.candour.config.parser.KeywordSet;
import org.candour.config.schema.KeyGroup;
import org.candour.config.tree.PolicyNode;
import org.candour.config.tree.PolicyPath;
import org.candour.domain.criteria.Meaning;
import org.candour.domain.form.FieldKind;
import org.candour.domain.form.Option;
import org.candour.domain.pathway.Owner;
import org.candour.domain.pathway.Step;
import org.candour.domain.rule.Sentence;

/** Builds the form of a referral or step: its questions, their order and which are required. */
final class QuestionsForm extends BuilderForm {
  private static final String LIST = "question";
  private static final String DETAIL = "detail";
  private static final String CHOICE = "one of";
  private static final String GROUP = "repeats";

  private final PolicyPath path;
  private final PolicyNode form;
  private final PolicyNode askedQuestions;

  /** Creates the builder for the referral or step at a path. */
  QuestionsForm(EditablePolicy policy, PolicyPath path) {
    super(policy);
    this.path = path;
    this.form = root.at(path);
    this.askedQuestions =
        policy
            .framework()
            .map(framework -> ReturnQuestions.of(policy, framework, path))
            .orElse(form.get("asks"));
  }

  /** Makes a question required, which in the policy means giving it a rule. */
  static void require(
      EditablePolicy policy,
      Entries entries,
      PolicyDocument document,
      PolicyNode question,
      String name) {
    new SourceInputs(policy)
        .defineRule(entries, document, question, RuleDefaults.mustAnswer(name), "refuse");
  }

  static void rename(PolicyNode question, String name) {
    PolicyDocument.reword(
        question, RuleDefaults.mustAnswer(question.text("name")), RuleDefaults.mustAnswer(name));
    question.set("name", name);
  }

  private boolean isReferral() {
    return path.isReviewKey("referral");
  }

  private boolean asksForDetails() {
    return isReferral() && !root.at(path.parent()).text("matter").equals("yes");
  }

  /** Returns the ids of the case details that the referral asks for, in the order it shows them. */
  private List<String> details() {
    return root.get("facts").keys().stream().filter(form.texts("facts")::contains).toList();
  }

  private List<String> questions() {
    return askedQuestions.keys().stream().filter(id -> !form.texts("facts").contains(id)).toList();
  }

  private boolean isDetail(String id) {
    return root.get("facts").has(id) && !askedQuestions.get(id).has("name");
  }

  @Override
  public String title() {
    return isReferral()
        ? "Referral form"
        : "Form for “" + new StepOrder(root.at(path.parent())).name(path.key()) + "”";
  }

  @Override
  void fill(FormValues values) {
    details()
        .forEach(
            id ->
                values.tick(
                    Entries.row(DETAIL, id).field("required"), askedQuestions.get(id).has("rule")));
    values.tick("details-required", true);
    for (String id : questions()) {
      PolicyNode question = askedQuestions.get(id);
      PolicyNode answers = question.get(CHOICE);
      RowKey row = Entries.row(LIST, id);
      values.put(row.field("name"), question.text("name"));
      values.put(row.field("hint"), question.text("hint"));
      values.put(row.field("type"), typeOf(question));
      values.put(row.field("means"), question.text("means"));
      values.put(row.field("answers"), String.join("\n", SectionNames.namesExcept(answers, "")));
      values.tick(row.field("required"), question.has("rule"));
    }
  }

  private static String typeOf(PolicyNode question) {
    if (question.has(CHOICE)) {
      return CHOICE;
    }
    return question.has(GROUP) ? FormField.KEEP : question.text("takes");
  }

  private List<PolicyFormOption> types() {
    List<PolicyFormOption> types =
        PolicyFormOption.listOf(
            "text",
            "Text",
            "short text",
            "One line of text",
            "yes or no",
            "Yes or no",
            CHOICE,
            "One of several answers",
            "date",
            "Date",
            "date and time",
            "Date and time",
            "number",
            "Number",
            "money",
            "Amount of money",
            "person",
            "A person’s name",
            "web address",
            "Web address");
    if (!isReferral()) {
      types.addAll(PolicyFormOption.listOf("document", "Document", "chronology", "Chronology"));
    }
    return types;
  }

  /** A new question on a referral can be about the subject, and then becomes a case detail. */
  private List<PolicyFormOption> meanings(RowKey row) {
    return Meaning.declarable().stream()
        .filter(meaning -> !meaning.needsList())
        .filter(meaning -> !meaning.needsFact() || (row.isNew() && asksForDetails()))
        .map(
            meaning ->
                new PolicyFormOption(meaning.keyword(), Sentence.capitalise(meaning.keyword()), ""))
        .toList();
  }

  private List<RowKey> rows(Entries entries) {
    return entries.rows(LIST, questions(), questions().isEmpty() ? 5 : 3);
  }

  @Override
  List<InputGroup> groups(Entries entries) {
    List<InputGroup> groups = new ArrayList<>();
    if (asksForDetails()) {
      groups.add(detailsGroup());
    }
    List<InputGroup.Row> rows = new ArrayList<>();
    for (RowKey row : rows(entries)) {
      String title = "Question " + (rows.size() + 1);
      List<FormField> inputs = new ArrayList<>();
      if (isDetail(row.id())) {
        title += ": " + SectionNames.nameOf(root.get("facts"), row.id());
      } else {
        inputs.add(FormField.text(row.field("name"), "Question"));
        inputs.add(FormField.select(row.field("type"), "Type of answer", types()));
        inputs.add(
            FormField.select(
                row.field("means"), "What kind of information is this?", meanings(row)));
        inputs.add(FormField.text(row.field("hint"), "Hint (optional)"));
        inputs.add(
            FormField.of(Widget.LINES, row.field("answers"), "Possible answers, one on each line"));
      }
      inputs.add(FormField.check(row.field("required"), "Must be answered"));
      if (!row.isNew()) {
        inputs.add(FormField.check(row.field("remove"), "Remove"));
      }
      rows.add(
          new InputGroup.Row(
              title,
              inputs,
              row.id(),
              form.get("asks").has(row.id()) ? path + ".asks." + row.id() : ""));
    }
    groups.add(
        new InputGroup(
            "questions",
            "Questions",
            "If the answer is text, a name or a date, say what kind of information it is. Before anything is published, Candour looks for answers that can identify someone, such as a relative or an informant.",
            rows,
            "Add more questions",
            List.of()));
    groups.add(new SourceInputs(policy).group(""));
    return groups;
  }

  private InputGroup detailsGroup() {
    List<InputGroup.Row> rows = new ArrayList<>();
    for (String id : details()) {
      RowKey row = Entries.row(DETAIL, id);
      rows.add(
          new InputGroup.Row(
              SectionNames.nameOf(root.get("facts"), id),
              List.of(
                  FormField.check(row.field("required"), "Must be answered"),
                  FormField.check(row.field("remove"), "Remove")),
              "",
              ""));
    }
    List<PolicyFormOption> others =
        options(path, "facts").stream()
            .filter(fact -> !details().contains(fact.value()) && !askedQuestions.has(fact.value()))
            .toList();
    return new InputGroup(
        "details",
        "Case details",
        "Case details are shared by every type of review, and are asked for first.",
        rows,
        "",
        others.isEmpty()
            ? List.of()
            : List.of(
                FormField.of(Widget.BOXES, "details", "Ask for more case details", others),
                FormField.check(
                    "details-required", "The details that I am adding must be answered")));
  }

  @Override
  PolicyPath apply(Entries entries, PolicyDocument document) {
    PolicyNode changed = document.open(path);
    changed.put("asks", askedQuestions.orEmpty().copy());
    if (asksForDetails()) {
      applyDetails(entries, document, changed);
    }
    List<String> names = new ArrayList<>();
    for (RowKey row : rows(entries)) {
      if (entries.ticked(row.field("remove")) || entries.changed(row.field("type"))) {
        keepDocumentInUse(entries, row);
      }
      if (entries.ticked(row.field("remove"))) {
        changed.get("asks").remove(row.id());
      } else if (isDetail(row.id())) {
        applyRequired(
            entries,
            document,
            row,
            changed.open("asks").open(row.id()),
            SectionNames.nameOf(root.get("facts"), row.id()));
      } else if (!entries.isBlank(row, "name", "hint", "answers")) {
        String name = entries.name(row.field("name"), "Enter the question", names);
        names.add(name);
        if (row.isNew()
            && Meaning.withKeyword(entries.text(row.field("means")))
                .filter(Meaning::needsFact)
                .isPresent()) {
          addDetail(entries, document, row, name);
        } else {
          String id =
              row.isNew() ? document.add(path.child("asks"), name, PolicyNode.empty()) : row.id();
          applyQuestion(entries, row, changed.open("asks").open(id));
          applyRequired(entries, document, row, changed.open("asks").open(id), name);
        }
      }
    }
    move(entries, changed.get("asks"));
    String removeDefault = Entries.row(LIST, ReturnQuestions.DEFAULT).field("remove");
    if (entries.ticked(removeDefault) && !changed.get("asks").hasKeys()) {
      entries.reject(
          removeDefault, "Add another question, or keep this one. A return needs at least one");
    }
    if (changed.get("asks").equals(askedQuestions)
        && changed.get("asks").keys().equals(askedQuestions.keys())) {
      changed.put(
          "asks", form.get("asks").orEmpty()); // An unchanged default question stays unwritten.
    }
    if (changed.get("asks").keys().isEmpty()) {
      changed.remove("asks");
    }
    return path.child("asks");
  }

  private void keepDocumentInUse(Entries entries, RowKey row) {
    if (row.isNew()
        || !path.isStep()
        || !askedQuestions.get(row.id()).get("takes").is("document")) {
      return;
    }
    StepOrder order = new StepOrder(root.at(path.parent()));
    for (PolicyNode other : order.steps().children()) {
      if (other.get("asks").get(row.id()).has("signs off")
          || other.get("publishes").get("document").is(row.id())) {
        entries.reject(
            row.field("name"),
            order.quoted(other.key()) + " needs this document. Change or remove that step first");
      }
    }
  }

  /** This form shows the default question, so its absence is the author's choice. */
  @Override
  String complete(String edited, Entries entries) {
    return edited;
  }

  private void applyDetails(Entries entries, PolicyDocument document, PolicyNode changed) {
    List<String> facts = new ArrayList<>(form.texts("facts"));
    for (String id : details()) {
      RowKey row = Entries.row(DETAIL, id);
      if (entries.ticked(row.field("remove"))) {
        facts.remove(id);
        changed.get("asks").remove(id);
      } else if (entries.changed(row.field("required"))) {
        PolicyNode question = changed.open("asks").open(id);
        applyRequired(entries, document, row, question, SectionNames.nameOf(root.get("facts"), id));
        if (question.keys().isEmpty()) {
          changed.get("asks").remove(id);
        }
      }
    }
    for (String id : entries.all("details")) {
      facts.add(id);
      if (entries.ticked("details-required")) {
        require(
            policy,
            entries,
            document,
            changed.open("asks").open(id),
            SectionNames.nameOf(root.get("facts"), id));
      }
    }
    if (!facts.equals(form.texts("facts"))) {
      changed.set("facts", facts);
    }
  }

  private void addDetail(Entries entries, PolicyDocument document, RowKey row, String name) {
    PolicyPath facts = PolicyPath.of("facts");
    String id = document.add(facts, name, PolicyNode.empty());
    applyQuestion(entries, row, document.open(facts).open(id));
    PolicyNode referral = document.open(path);
    referral.set("facts", Stream.concat(referral.texts("facts").stream(), Stream.of(id)).toList());
    if (entries.ticked(row.field("required"))) {
      require(policy, entries, document, referral.open("asks").open(id), name);
    }
  }

  private void applyQuestion(Entries entries, RowKey row, PolicyNode question) {
    String name = entries.text(row.field("name"));
    if (entries.changed(row.field("name"))) {
      rename(question, name);
    }
    if (entries.changed(row.field("hint"))) {
      question.set("hint", entries.sentence(row.field("hint")));
    }
    String type = entries.text(row.field("type"));
    if (row.isNew() && type.isEmpty()) {
      type = entries.lines(row.field("answers")).isEmpty() ? "text" : CHOICE;
    }
    if (row.isNew() || entries.changed(row.field("type"))) {
      question.remove(KeyGroup.ANSWER_TYPE.keys());
      if (type.isEmpty()) {
        entries.reject(row.field("type"), "Select the type of answer");
      }
      question.set("takes", type.equals(CHOICE) ? "" : type);
    }
    if (type.equals(CHOICE) && (!question.has(CHOICE) || entries.changed(row.field("answers")))) {
      question.set(CHOICE, answers(entries, row.field("answers"), question.get(CHOICE)));
    }
    if (entries.changed(row.field("means"))) {
      question.set("means", entries.text(row.field("means")));
    }
    FieldKind kind = KeywordSet.STANDALONE_KINDS.meanings().getOrDefault(type, FieldKind.CHOICE);
    if (!question.has("means") && (row.isNew() || entries.changed(row.field("means")))) {
      if (kind.mayIdentify()) {
        entries.reject(
            row.field("means"),
            "Select the kind of information for “" + name + "”, or “Something else”");
      } else {
        question.set("means", Meaning.OTHER.keyword());
      }
    }
    if (Meaning.withKeyword(question.text("means"))
        .filter(meaning -> !question.has(GROUP) && !kind.is(meaning.shape()))
        .isPresent()) {
      entries.reject(
          row.field("means"),
          "Select a kind of information that suits the type of answer to “" + name + "”");
    }
  }

  /** An answer keeps its id if its wording is unchanged or it is reworded in the same position. */
  static PolicyNode answers(Entries entries, String field, PolicyNode before) {
    List<String> lines = entries.lines(field);
    if (lines.size() < 2) {
      entries.reject(field, "Enter at least 2 possible answers, one on each line");
    }
    List<String> oldIds = before.keys();
    List<String> oldLines = SectionNames.namesExcept(before, "");
    Set<String> taken = new HashSet<>(oldIds);
    PolicyNode answers = PolicyNode.empty();
    for (int i = 0; i < lines.size(); i++) {
      String line = lines.get(i);
      NameValidator.problem(line, lines.subList(0, i))
          .ifPresent(problem -> entries.reject(field, problem));
      boolean reworded = lines.size() == oldLines.size() && !lines.contains(oldLines.get(i));
      int old = oldLines.indexOf(line);
      if (old < 0 && reworded) {
        old = i;
      }
      String id = old < 0 ? PolicyIdGenerator.of(line, taken) : oldIds.get(old);
      taken.add(id);
      answers.set(id, line);
    }
    return answers;
  }

  private void applyRequired(
      Entries entries, PolicyDocument document, RowKey row, PolicyNode question, String name) {
    if (!entries.changed(row.field("required"))) {
      return;
    }
    if (entries.ticked(row.field("required"))) {
      require(policy, entries, document, question, name);
      exemptNilReturns(question);
    } else {
      question.remove(KeyGroup.REQUIRED_QUESTION.keys());
    }
  }

  /** An agency that holds no information cannot be made to answer questions about it. */
  private void exemptNilReturns(PolicyNode question) {
    if (question.has("for")
        || !(policy.framework().flatMap(path::stepIn).orElse(null) instanceof Step.Obligation duty)
        || !(duty.owner() instanceof Owner.ByAgency)) {
      return;
    }
    List<String> informative =
        duty.answers().stream().map(Option::id).filter(id -> !duty.needsNoDetails(id)).toList();
    if (informative.size() < duty.answers().size()) {
      question.set("for", informative);
    }
  }

  private void move(Entries entries, PolicyNode changed) {
    boolean up = !entries.text(MOVE_UP).isEmpty();
    List<String> order = new ArrayList<>(changed.keys());
    List<String> movable =
        order.stream()
            .filter(id -> !form.texts("facts").contains(id) && !entries.all("details").contains(id))
            .toList();
    int from = movable.indexOf(entries.text(up ? MOVE_UP : MOVE_DOWN));
    int to = from + (up ? -1 : 1);
    if (from >= 0 && to >= 0 && to < movable.size()) {
      Collections.swap(order, order.indexOf(movable.get(from)), order.indexOf(movable.get(to)));
      PolicyNode before = changed.copy();
      changed.remove(order);
      order.forEach(id -> changed.put(id, before.get(id)));
    }
  }
}
