package org.candour.config.builder;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.candour.config.builder.Input.Widget;
import org.candour.config.form.EditablePolicy;
import org.candour.config.form.PolicyFormOption;

/** A step's first time limit and who can extend it, on the step's form. */
record DeadlineInputs(EditablePolicy policy, Node root, String stepsPath, String id) {
  private static final String TYPE = "deadline";
  private static final String NONE = "none";
  private static final String STATUTORY = "closed office days count";
  private static final String NEW_QUESTION = "new question";
  private static final String MEETING = "next meeting of ";
  private static final String ANY_MEETING = "next meeting in the calendar of ";
  private static final Pattern BY_MEETING =
      Pattern.compile("next meeting (?:of|in the calendar of) (\\S+)(?: after (\\S+))?");
  private static final List<String> SHAPES =
      List.of(
          "within",
          "by",
          "between",
          "not before",
          "at least",
          "not within",
          "not between",
          "not on",
          "only on",
          "every",
          "earliest of",
          "set by case");
  private static final List<String> DETAILS =
      List.of(
          "of",
          "before",
          "until",
          "each year",
          "from the last time",
          "including the day",
          "by time",
          "target",
          STATUTORY,
          "day set by");

  private Node step() {
    return root.at(stepsPath).get(id);
  }

  /**
   * Returns the mapping that holds a step's first limit: the step itself, or an item of its list.
   */
  private static Optional<Node> firstLimit(Node step) {
    return SHAPES.stream().anyMatch(step::has)
        ? Optional.of(step)
        : step.items("limits").stream().findFirst().map(Node::of);
  }

  void fill(FormValues values) {
    Stream.of("within-of", "numbered-of", "every-of", "meeting-after", "answer-at")
        .forEach(field -> values.put(field, "referral"));
    values.put(TYPE, firstLimit(step()).map(limit -> fill(limit, values)).orElse(NONE));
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
              values.put("extended-by", several ? Input.KEEP : String.join("", by));
            });
  }

  /** Fills in a limit's fields and returns its type. */
  private static String fill(Node limit, FormValues values) {
    Matcher meeting = BY_MEETING.matcher(limit.text("by"));
    if (limit.isMapping("of")) {
      return Input.KEEP;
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
    return Input.KEEP;
  }

  private List<PolicyFormOption> named(String... kinds) {
    return policy.lexicon().options(List.of(kinds), stepsPath + "." + id, Map.of());
  }

  private List<PolicyFormOption> otherSteps() {
    return new StepOrder(root.at(stepsPath)).stepsExcept(id);
  }

  private List<PolicyFormOption> events() {
    return Stream.of(named("referral"), otherSteps(), named("dates"))
        .flatMap(List::stream)
        .toList();
  }

  private List<PolicyFormOption> laterEvents() {
    List<PolicyFormOption> meetings =
        named("meetings").stream().filter(option -> option.value().startsWith(MEETING)).toList();
    return Stream.of(otherSteps(), meetings, named("dates")).flatMap(List::stream).toList();
  }

  /** Returns the mapping whose forms a deadline can take an answer from. */
  private String reviewPath() {
    return stepsPath.startsWith("reviews.") ? EditablePolicy.parentPath(stepsPath) : stepsPath;
  }

  private static Stream<Node> questionLists(Node review) {
    return review.descendants().filter(node -> node.has("asks")).map(node -> node.get("asks"));
  }

  private List<PolicyFormOption> dateQuestions() {
    List<PolicyFormOption> questions = Input.optionsOf(NEW_QUESTION, "A new question");
    questionLists(root.at(reviewPath()))
        .forEach(
            askedQuestions ->
                askedQuestions.keys().stream()
                    .filter(key -> askedQuestions.get(key).text("takes").equals("date"))
                    .forEach(
                        key -> questions.addAll(Input.optionsOf(key, askedQuestions.nameOf(key)))));
    return questions;
  }

  List<Input> inputs(List<PolicyFormOption> owners) {
    List<PolicyFormOption> starts = Input.withFirst("referral", "The referral", otherSteps());
    List<Input.Choice> types = new ArrayList<>();
    if (firstLimit(step())
        .filter(limit -> fill(limit, new FormValues()).equals(Input.KEEP))
        .isPresent()) {
      types.add(Input.choice(Input.KEEP, "Keep the current time limit"));
    }
    types.addAll(
        List.of(
            Input.choice(
                "within",
                "Within a set time",
                Input.of(Widget.AMOUNT, "within", "How long?"),
                Input.select("within-of", "Counted from", events())),
            Input.choice(
                "numbered",
                "By a numbered working day",
                Input.text("numbered", "Which day?").withHint("For example, 15"),
                Input.select("numbered-of", "Counted from", events())),
            Input.choice(
                "ahead",
                "A set time before a meeting or another step",
                Input.of(Widget.AMOUNT, "ahead", "How long before?"),
                Input.select("ahead-of", "Before what?", laterEvents())),
            Input.choice(
                "meeting",
                "By the next meeting of a panel or group",
                Input.select("meeting", "Which panel or group?", named("bodies")),
                Input.select("meeting-after", "Its first meeting after", starts)),
            Input.choice(
                "answer",
                "By a date given in an answer",
                Input.select("answer", "Which question gives the date?", dateQuestions())
                    .withHint(
                        "The date is shown in task lists, so it will not be treated as personal data."),
                Input.text("answer-new", "The new question"),
                Input.select(
                    "answer-at",
                    "Where is it asked?",
                    stepsPath.startsWith("reviews.") ? starts : otherSteps())),
            Input.choice(
                "every",
                "At regular intervals",
                Input.of(Widget.AMOUNT, "every", "How often?"),
                Input.select("every-of", "Counted from", events())),
            Input.choice(
                "case",
                "Set for each case",
                Input.text("case", "How is the date agreed? (optional)")),
            Input.choice(NONE, "No deadline")));
    List<PolicyFormOption> approvers =
        owners.stream().filter(owner -> !owner.value().matches("(each|every) .*")).toList();
    return List.of(
        Input.oneOf(TYPE, "When is it due?", types),
        Input.check(
            "statutory",
            "Count working days on which your office is closed, as for a national deadline"),
        Input.select(
            "extended-by",
            "Who can extend or set the date?",
            Input.withFirst("", "No one", approvers)));
  }

  void apply(Entries entries, PolicyDocument document, Node step) {
    String type = entries.required(TYPE, "Select when it is due");
    if (type.equals(NONE)) {
      if (entries.changed("extended-by") && !entries.text("extended-by").isEmpty()) {
        entries.reject(TYPE, "Select a deadline, or select “No one” for who can extend it");
      }
      firstLimit(step).ifPresent(limit -> remove(step, limit));
      return;
    }
    boolean adding = firstLimit(step).isEmpty();
    Node limit = firstLimit(step).orElseGet(Node::empty);
    if (adding) {
      new SourceInputs(policy).defineRule(entries, document, limit, sentence(entries), "remind");
      step.set("limits", List.of(limit.entries()));
    }
    if (entries.changed(TYPE)) {
      limit.remove(SHAPES);
      limit.remove(DETAILS);
      if (type.equals("case")) {
        limit.remove(List.of("extension"));
      }
    }
    if (entries.changed(TYPE, type + "-of", type + "-after") || entries.amountChanged(type)) {
      applyType(type, entries, document, limit);
    }
    if (entries.changed(TYPE, "statutory") || entries.amountChanged(type)) {
      boolean workingDays =
          type.equals("numbered")
              || (limit.text("within") + limit.text("at least")).contains("working");
      if (workingDays || !type.equals(Input.KEEP)) {
        limit.set(STATUTORY, workingDays && entries.ticked("statutory") ? "yes" : "");
      }
    }
    PolicyDocument.reword(limit, sentence(entries.initial()), sentence(entries));
    if (entries.changed(TYPE, "extended-by") && !entries.is("extended-by", Input.KEEP)) {
      applyExtension(entries, document, limit);
    }
  }

  private static void remove(Node step, Node limit) {
    if (SHAPES.stream().anyMatch(step::has)) {
      limit.remove(SHAPES);
      limit.remove(DETAILS);
      limit.remove(List.of("extension"));
    } else {
      List<Object> limits = step.items("limits");
      step.set("limits", limits.subList(1, limits.size()));
    }
  }

  private void applyType(String type, Entries entries, PolicyDocument document, Node limit) {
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
                ? meeting(document, event.substring(MEETING.length()))
                : event);
      }
      case "meeting" -> {
        String after = entries.text("meeting-after");
        limit.set(
            "by",
            meeting(document, entries.required(type, "Select the panel or group"))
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
   * A case reaches a panel's agenda only through one of its steps; otherwise any meeting counts.
   */
  private String meeting(PolicyDocument document, String body) {
    Node steps = document.open(stepsPath);
    return (steps.keys().stream().anyMatch(step -> steps.get(step).text("who").equals(body))
            ? MEETING
            : ANY_MEETING)
        + body;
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
    String asks = (where.equals("referral") ? reviewPath() : stepsPath) + "." + where + ".asks";
    String name = entries.name("answer-new", "Enter the question", root.at(asks).namesExcept(""));
    Node question = Node.empty().set("name", name).set("takes", "date").set("personal", "no");
    QuestionsForm.require(policy, entries, document, question, name);
    return document.add(asks, name, question);
  }

  private void applyExtension(Entries entries, PolicyDocument document, Node limit) {
    String who = entries.text("extended-by");
    if (limit.has("set by case") && !limit.has("extension")) {
      limit.set("day set by", who);
    } else if (who.isEmpty()) {
      limit.remove(List.of("extension", "day set by"));
    } else if (limit.isMapping("extension")) {
      limit.get("extension").set("by", who);
    } else {
      Node extension = Node.empty();
      new SourceInputs(policy)
          .defineRule(
              entries,
              document,
              extension,
              "The deadline for “" + entries.text("name") + "” can be extended with approval.",
              "refuse");
      limit.remove(List.of("day set by"));
      limit.set("extension", extension.set("by", who));
    }
  }

  private String sentence(Entries entries) {
    Entries unchecked = new Entries(entries.submission(), new FormValues());
    String type = entries.text(TYPE);
    String from = "“" + BuilderForm.label(events(), entries.text(type + "-of")) + "”";
    String event = entries.is(type + "-of", "referral") ? "the referral" : from;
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
