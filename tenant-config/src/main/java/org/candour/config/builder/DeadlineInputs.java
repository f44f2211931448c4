package org.candour.config.builder;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.candour.config.form.EditablePolicy;
import org.candour.config.form.FormField;
import org.candour.config.form.FormField.Widget;
import org.candour.config.form.PolicyFormOption;
import org.candour.config.form.SectionNames;
import org.candour.config.schema.KeyGroup;
import org.candour.config.tree.PolicyNode;
import org.candour.config.tree.PolicyPath;
import org.candour.domain.pathway.Paper;

/** A step's first time limit and who can extend it, on the step's form. */
record DeadlineInputs(EditablePolicy policy, PolicyNode root, PolicyPath stepsPath, String id) {
  private static final String TYPE = "deadline";
  private static final String NONE = "none";
  private static final String STATUTORY = "closed office days count";
  private static final String NEW_QUESTION = "new question";
  private static final String WITHIN = "within";
  static final String REQUEST = "the request";
  private static final String MEETING = "next meeting of ";
  private static final String ANY_MEETING = "next meeting in the calendar of ";
  private static final Pattern BY_MEETING =
      Pattern.compile("next meeting (?:of|in the calendar of) (\\S+)(?: after (\\S+))?");

  private PolicyNode step() {
    return root.at(stepsPath).get(id);
  }

  /**
   * Returns the mapping that holds a step's first limit: the step itself, or an item of its list.
   */
  private static Optional<PolicyNode> firstLimit(PolicyNode step) {
    return KeyGroup.TIME_LIMIT_SHAPES.occursIn(step)
        ? Optional.of(step)
        : step.items("limits").stream().findFirst().map(PolicyNode::orEmpty);
  }

  /** Fills in the fields. A new deadline counts from the given event. */
  void fill(FormValues values, String start) {
    Stream.of("within-of", "numbered-of").forEach(field -> values.put(field, start));
    Stream.of("every-of", "meeting-after", "answer-at")
        .forEach(field -> values.put(field, "referral"));
    values.put(TYPE, firstLimit(step()).map(limit -> fill(limit, values)).orElse(WITHIN));
    firstLimit(step())
        .ifPresent(
            limit -> {
              values.tick("statutory", limit.text(STATUTORY).equals("yes"));
              List<String> by =
                  limit.has("day set by")
                      ? limit.texts("day set by")
                      : limit.get("extension").texts("by");
              boolean several =
                  by.size() > 1
                      || (limit.has("extension")
                          && by.isEmpty()
                          && !limit.text("extension").equals(NONE));
              values.put("extended-by", several ? FormField.KEEP : String.join("", by));
            });
  }

  /** Fills in a limit's fields and returns its type. */
  private static String fill(PolicyNode limit, FormValues values) {
    Matcher meeting = BY_MEETING.matcher(limit.text("by"));
    if (limit.get("of").isMapping()) {
      return FormField.KEEP;
    } else if (values.putAmount("within", limit.text("within"))) {
      values.put("within-of", limit.text("of"));
      return "within";
    } else if (limit.text("by").matches("day \\d+")) {
      values.put("numbered", limit.text("by").substring("day ".length()));
      values.put("numbered-of", limit.text("of"));
      return "numbered";
    } else if (values.putAmount("ahead", limit.text("at least"))) {
      values.put("ahead-of", limit.text("before"));
      return "ahead";
    } else if (meeting.matches()) {
      values.put("meeting", meeting.group(1));
      values.put("meeting-after", Objects.toString(meeting.group(2), "referral"));
      return "meeting";
    } else if (limit.get("by").has("answer")) {
      values.put("answer", limit.get("by").text("answer"));
      return "answer";
    } else if (values.putAmount("every", limit.text("every"))) {
      values.put("every-of", limit.text("of"));
      return "every";
    } else if (limit.has("set by case")) {
      values.put("case", limit.text("set by case"));
      return "case";
    }
    return FormField.KEEP;
  }

  private List<PolicyFormOption> named(String... kinds) {
    return policy.lexicon().options(List.of(kinds), stepsPath.child(id), PolicyNode.MISSING);
  }

  private List<PolicyFormOption> otherSteps() {
    return StepOrder.asDrawn(policy, stepsPath).stepsExcept(id);
  }

  private static boolean isEachAgency(String owner) {
    return owner.matches("(each|every) .*");
  }

  private List<PolicyFormOption> events() {
    return Stream.of(named("referral", "request"), otherSteps(), named("dates", "delay"))
        .flatMap(List::stream)
        .toList();
  }

  private List<PolicyFormOption> laterEvents() {
    List<PolicyFormOption> meetings =
        named("meetings").stream().filter(option -> option.value().startsWith(MEETING)).toList();
    return Stream.of(otherSteps(), meetings, named("dates")).flatMap(List::stream).toList();
  }

  /** Returns the mapping whose forms a deadline can take an answer from. */
  private PolicyPath reviewPath() {
    return stepsPath.isWithin("reviews") ? stepsPath.parent() : stepsPath;
  }

  private static Stream<PolicyNode> questionLists(PolicyNode review) {
    return review.descendants().filter(node -> node.has("asks")).map(node -> node.get("asks"));
  }

  private List<PolicyFormOption> dateQuestions() {
    List<PolicyFormOption> questions = PolicyFormOption.listOf(NEW_QUESTION, "A new question");
    questionLists(root.at(reviewPath()))
        .forEach(
            askedQuestions ->
                askedQuestions.keys().stream()
                    .filter(key -> askedQuestions.get(key).text("takes").equals("date"))
                    .forEach(
                        key ->
                            questions.addAll(
                                PolicyFormOption.listOf(
                                    key, SectionNames.nameOf(askedQuestions, key)))));
    return questions;
  }

  private String savedType() {
    return firstLimit(step()).map(limit -> fill(limit, new FormValues())).orElse(WITHIN);
  }

  /** A set time is asked for first, and the other kinds are folded away unless one is in use. */
  List<InputGroup> groups(List<PolicyFormOption> approvers) {
    boolean usual = savedType().equals(WITHIN);
    FormField amount = FormField.of(Widget.AMOUNT, WITHIN, "Due within");
    FormField start = FormField.select("within-of", "Counted from", events());
    List<PolicyFormOption> starts =
        PolicyFormOption.withFirst("referral", "The referral", otherSteps());
    List<FormField.Branch> types = new ArrayList<>();
    if (savedType().equals(FormField.KEEP)) {
      types.add(FormField.branch(FormField.KEEP, "Keep the current time limit"));
    }
    types.addAll(
        List.of(
            usual
                ? FormField.branch(WITHIN, "Within the time above, if you enter one")
                : FormField.branch(WITHIN, "Within a set time", amount, start),
            FormField.branch(
                "numbered",
                "By a numbered working day",
                FormField.text("numbered", "Which day?").withHint("For example, 15"),
                FormField.select("numbered-of", "Counted from", events())),
            FormField.branch(
                "ahead",
                "A set time before a meeting or another step",
                FormField.of(Widget.AMOUNT, "ahead", "How long before?"),
                FormField.select("ahead-of", "Before what?", laterEvents())),
            FormField.branch(
                "meeting",
                "By the next meeting of a panel or group",
                FormField.select("meeting", "Which panel or group?", named("bodies")),
                FormField.select("meeting-after", "Its first meeting after", starts)),
            FormField.branch(
                "answer",
                "By a date given in an answer",
                FormField.select("answer", "Which question gives the date?", dateQuestions())
                    .withHint(
                        "The date is shown in task lists, so it will not be treated as personal data."),
                FormField.text("answer-new", "The new question"),
                FormField.select(
                    "answer-at",
                    "Where is it asked?",
                    stepsPath.isWithin("reviews") ? starts : otherSteps())),
            FormField.branch(
                "every",
                "At regular intervals",
                FormField.of(Widget.AMOUNT, "every", "How often?"),
                FormField.select("every-of", "Counted from", events())),
            FormField.branch(
                "case",
                "Set for each case",
                FormField.text("case", "How is the date agreed? (optional)")),
            FormField.branch(NONE, "No deadline")));
    List<FormField> kinds =
        List.of(
            FormField.oneOf(TYPE, "When is it due?", types),
            FormField.check(
                "statutory",
                "Count working days on which your office is closed, as for a national deadline"),
            FormField.select(
                "extended-by",
                "Who can extend or set the date?",
                PolicyFormOption.withFirst("", "No one", approvers)));
    return usual
        ? List.of(
            InputGroup.of("deadline", "", List.of(amount, start)),
            InputGroup.folded("deadline-kinds", "Another kind of deadline, or none", "", kinds))
        : List.of(InputGroup.of("deadline", "", kinds));
  }

  void apply(Entries entries, PolicyDocument document, PolicyNode step) {
    String type = entries.required(TYPE, "Select when it is due");
    boolean timed = !entries.text(WITHIN).isEmpty();
    if (!type.equals(WITHIN) && savedType().equals(WITHIN) && timed && entries.changed(WITHIN)) {
      entries.reject(WITHIN, "Clear the time, or select “Within the time above”");
    }
    if (entries.is(type + "-of", REQUEST) && !isEachAgency(entries.text("who"))) {
      entries.reject(
          type + "-of",
          "Select another event. Only a step that each organisation answers has a request");
    }
    if (type.equals(NONE) || (type.equals(WITHIN) && !timed && savedType().equals(WITHIN))) {
      if (entries.changed("extended-by") && !entries.text("extended-by").isEmpty()) {
        entries.reject(TYPE, "Select a deadline, or select “No one” for who can extend it");
      }
      firstLimit(step).ifPresent(limit -> remove(step, limit));
      return;
    }
    if (entries.changed(TYPE, type + "-of", type + "-after") || entries.amountChanged(type)) {
      firstLimit(step).ifPresent(changed -> citeSource(entries, document, step, changed));
    }
    boolean adding = firstLimit(step).isEmpty();
    PolicyNode limit = firstLimit(step).orElseGet(PolicyNode::empty);
    if (adding) {
      new SourceInputs(policy).defineRule(entries, document, limit, sentence(entries), "remind");
      step.set("limits", List.of(limit));
    }
    if (entries.changed(TYPE)) {
      limit.remove(KeyGroup.TIME_LIMIT_TERMS.keys());
      if (type.equals("case")) {
        limit.remove("extension");
      }
    }
    if (entries.changed(TYPE, type + "-of", type + "-after") || entries.amountChanged(type)) {
      applyType(type, entries, document, limit);
    }
    if (entries.changed(TYPE, "statutory") || entries.amountChanged(type)) {
      boolean workingDays =
          type.equals("numbered")
              || (limit.text("within") + limit.text("at least")).contains("working");
      if (workingDays || !type.equals(FormField.KEEP)) {
        limit.set(STATUTORY, workingDays && entries.ticked("statutory") ? "yes" : "");
      }
    }
    PolicyDocument.reword(limit, sentence(entries.initial()), sentence(entries));
    if (entries.changed(TYPE, "extended-by") && !entries.is("extended-by", FormField.KEEP)) {
      applyExtension(entries, document, limit);
    }
    if (type.equals("case")
        && entries.changed(TYPE, type)
        && !limit.has("day set by")
        && !limit.has("extension")) {
      entries.reject("extended-by", "Select who sets the date for each case");
    }
  }

  /** Cites the form's source for a changed limit, because the old source set a different one. */
  private void citeSource(
      Entries entries, PolicyDocument document, PolicyNode step, PolicyNode limit) {
    SourceInputs source = new SourceInputs(policy);
    boolean first = entries.initial().is(TYPE, "case") && entries.changed(TYPE);
    if (!first && !source.isAnother(entries, limit.has("rule") ? limit : step)) {
      return;
    }
    PolicyNode own = KeyGroup.TIME_LIMIT_SHAPES.occursIn(step) ? detach(step) : limit;
    if (first) {
      source.defineRule(
          entries,
          document,
          own.remove(KeyGroup.RULE_DEFINITION.keys()),
          sentence(entries),
          "remind");
    } else {
      source.cite(entries, document, own.putIfAbsent("rule", step.text("rule")), sentence(entries));
    }
  }

  /** Moves a limit that is written on its step into the list, where it can have its own rule. */
  private static PolicyNode detach(PolicyNode step) {
    List<String> keys = new ArrayList<>(KeyGroup.TIME_LIMIT_TERMS.keys());
    keys.add("extension");
    PolicyNode limit = step.only(keys).copy();
    step.remove(keys);
    step.set("limits", Stream.concat(Stream.of(limit), step.items("limits").stream()).toList());
    return limit;
  }

  private static void remove(PolicyNode step, PolicyNode limit) {
    if (KeyGroup.TIME_LIMIT_SHAPES.occursIn(step)) {
      limit.remove(KeyGroup.TIME_LIMIT_TERMS.keys());
      limit.remove("extension");
    } else {
      List<PolicyNode> limits = step.items("limits");
      step.set("limits", limits.subList(1, limits.size()));
    }
  }

  private void applyType(String type, Entries entries, PolicyDocument document, PolicyNode limit) {
    switch (type) {
      case "within", "every" ->
          limit.set(type, entries.amount(type)).set("of", start(entries, type));
      case "numbered" ->
          limit.set("by", "day " + dayNumber(entries)).set("of", start(entries, type));
      case "ahead" -> {
        String event = entries.required("ahead-of", "Select what it must come before");
        limit.set("at least", entries.amount(type));
        limit.set(
            "before",
            event.startsWith(MEETING) && entries.changed("ahead-of")
                ? meeting(document, event.substring(MEETING.length()), "")
                : event);
      }
      case "meeting" -> {
        String after = entries.text("meeting-after");
        limit.set(
            "by",
            meeting(document, entries.required(type, "Select the panel or group"), after)
                + (after.isEmpty() || after.equals("referral") ? "" : " after " + after));
      }
      case "answer" -> limit.set("by", Map.of("answer", question(entries, document)));
      case "case" ->
          limit.set(
              "set by case",
              entries.text(type).isEmpty()
                  ? "The date is agreed for each case."
                  : entries.sentence(type));
      default -> {}
    }
  }

  private static String dayNumber(Entries entries) {
    String typed = entries.text("numbered");
    return typed.matches("(?i)day \\d{1,3}")
        ? typed.substring("day ".length())
        : entries.count("numbered", 999);
  }

  private static String start(Entries entries, String type) {
    return entries.required(type + "-of", "Select what the deadline is counted from");
  }

  /**
   * A case reaches a panel's agenda only for a step that it has yet to take at a meeting; otherwise
   * any meeting counts.
   */
  private String meeting(PolicyDocument document, String body, String after) {
    StepOrder order = new StepOrder(document.open(stepsPath));
    boolean onAgenda =
        order.steps().children().stream()
            .filter(
                step -> step.text("who").equals(body) && (!step.has("duty") || step.has("met by")))
            .anyMatch(
                step -> !step.key().equals(after) && !order.leadingTo(after).contains(step.key()));
    return (onAgenda ? MEETING : ANY_MEETING) + body;
  }

  /** Returns the id of the question that gives the date, adding it if necessary. */
  private String question(Entries entries, PolicyDocument document) {
    String chosen = entries.required("answer", "Select the question that gives the date");
    if (!chosen.equals(NEW_QUESTION)) {
      questionLists(document.root().at(reviewPath()))
          .filter(questions -> questions.get(chosen).has("takes"))
          .toList()
          .forEach(questions -> questions.get(chosen).set("personal", "no"));
      return chosen;
    }
    String where = entries.required("answer-at", "Select where the question is asked");
    PolicyPath questionsPath =
        (where.equals("referral") ? reviewPath() : stepsPath).child(where).child("asks");
    String name =
        entries.name(
            "answer-new",
            "Enter the question",
            SectionNames.namesExcept(root.at(questionsPath), ""));
    PolicyNode question =
        PolicyNode.empty().set("name", name).set("takes", "date").set("personal", "no");
    QuestionsForm.require(policy, entries, document, question, name);
    return document.add(questionsPath, name, question);
  }

  private void applyExtension(Entries entries, PolicyDocument document, PolicyNode limit) {
    String approver = entries.text("extended-by");
    String sentence =
        "The deadline for “" + entries.text("name") + "” can be extended with approval.";
    if (limit.has("set by case") && !limit.has("extension")) {
      limit.set("day set by", approver);
    } else if (approver.isEmpty()) {
      limit.remove("extension", "day set by");
    } else if (limit.get("extension").isMapping()) {
      new SourceInputs(policy)
          .cite(entries, document, limit.get("extension").set("by", approver), sentence);
    } else {
      PolicyNode extension = PolicyNode.empty();
      new SourceInputs(policy).defineRule(entries, document, extension, sentence, "refuse");
      limit.remove("day set by");
      limit.set("extension", extension.set("by", approver));
    }
  }

  private String sentence(Entries entries) {
    Entries unchecked = new Entries(entries.submission(), new FormValues());
    String type = entries.text(TYPE);
    String from = "“" + BuilderForm.label(events(), entries.text(type + "-of")) + "”";
    String event =
        switch (entries.text(type + "-of")) {
          case Paper.REFERRAL -> "the referral";
          case REQUEST -> REQUEST;
          default -> from;
        };
    String due =
        switch (type) {
          case "within" -> "within " + unchecked.amount(type) + " of " + event;
          case "numbered" -> "by day " + dayNumber(unchecked) + ", counted from " + event;
          case "ahead" ->
              "at least "
                  + unchecked.amount(type)
                  + " before “"
                  + BuilderForm.label(laterEvents(), entries.text("ahead-of"))
                  + "”";
          case "meeting" ->
              "by the next meeting of the "
                  + BuilderForm.label(named("bodies"), entries.text(type));
          case "answer" -> "by the date given in an answer";
          case "every" -> "every " + unchecked.amount(type);
          default -> "by a date set for each case";
        };
    return "“" + entries.text("name") + "” is due " + due + ".";
  }
}
