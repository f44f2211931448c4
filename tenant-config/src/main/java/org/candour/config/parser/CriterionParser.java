package org.candour.config.parser;

import java.time.temporal.ChronoUnit;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.candour.config.error.FrameworkError.Kind;
import org.candour.config.yaml.YamlNode;
import org.candour.config.yaml.YamlSection;
import org.candour.domain.criteria.Answer;
import org.candour.domain.criteria.Criterion;
import org.candour.domain.form.Field;
import org.candour.domain.form.FieldKind;
import org.candour.domain.rule.Sentence;

/**
 * Parses a condition on the facts of a case: a tree of all, any, none and at least, whose leaves
 * test individual facts.
 */
public final class CriterionParser {
  private static final Map<String, Criterion.NumberIs.Operator> COMPARISONS =
      new TreeMap<>(
          Map.of(
              "more than", Criterion.NumberIs.Operator.MORE_THAN,
              "at least", Criterion.NumberIs.Operator.AT_LEAST,
              "less than", Criterion.NumberIs.Operator.LESS_THAN));

  private static final Pattern PERIOD = Pattern.compile("([1-9]\\d{0,2}) (day|week|month|year)s?");

  private final FrameworkParseContext context;
  private final SymbolKind vocabulary;

  /** The steps whose outcomes may be tested; empty if none may. */
  private final Optional<StepSymbolTable> steps;

  /** Creates a parser for conditions on the facts of a case. */
  public CriterionParser(FrameworkParseContext frameworkParseContext) {
    this(frameworkParseContext, SymbolKind.FACT);
  }

  /** Creates a parser for conditions on another vocabulary, such as an appointee's declarations. */
  public CriterionParser(FrameworkParseContext frameworkParseContext, SymbolKind vocabulary) {
    this(frameworkParseContext, vocabulary, Optional.empty());
  }

  /**
   * Creates a parser for conditions on the facts of a case and the outcomes of one review's steps.
   */
  CriterionParser(FrameworkParseContext frameworkParseContext, StepSymbolTable steps) {
    this(frameworkParseContext, SymbolKind.FACT, Optional.of(steps));
  }

  private CriterionParser(
      FrameworkParseContext context, SymbolKind vocabulary, Optional<StepSymbolTable> steps) {
    this.context = context;
    this.vocabulary = vocabulary;
    this.steps = steps;
  }

  /** Parses the criterion under a key, if there is one. */
  public Optional<Criterion> parseOptional(YamlSection section, String key) {
    return section.node(key).map(this::criterion);
  }

  private Criterion criterion(YamlNode node) {
    return node instanceof YamlNode.Items items
        ? new Criterion.All(items.items().stream().map(this::criterion).toList())
        : YamlSection.read(node, context.frameworkErrors(), this::condition);
  }

  private Criterion condition(YamlSection section) {
    if (section.peek("step") && !section.peek("fact")) {
      return presumed(section, stepOutcome(section));
    }
    return section.peek("figure")
        ? new FigureConditionParser(context, COMPARISONS).parse(section, steps.isPresent())
        : parseInline(section);
  }

  /** Parses a criterion whose keys are directly in the section. */
  public Criterion parseInline(YamlSection section) {
    return presumed(section, parseOperator(section));
  }

  private static Criterion presumed(YamlSection section, Criterion criterion) {
    return section.has("if not known")
        ? new Criterion.Presumed(criterion, Answer.of(section.flag("if not known", false)))
        : criterion;
  }

  private Criterion parseOperator(YamlSection section) {
    if (section.has("all of")) {
      return new Criterion.All(subConditions(section, "all of"));
    }
    if (section.has("any of")) {
      return new Criterion.Any(subConditions(section, "any of"));
    }
    if (section.has("none of")) {
      return new Criterion.None(subConditions(section, "none of"));
    }
    if (section.peek("fact")) {
      return ofFact(section);
    }
    if (section.has("at least")) {
      return new Criterion.Count(number(section, "at least"), subConditions(section, "of"));
    }
    return section.has("born") ? age(section) : ofFact(section);
  }

  /**
   * Parses a test of a step's outcome. Where no steps are in scope, the reference is reported as
   * unknown.
   */
  private Criterion stepOutcome(YamlSection section) {
    Optional<YamlNode.Text> step = section.optionalText("step");
    String id = step.map(YamlNode.Text::text).orElse("");
    if (steps.isEmpty()) {
      step.ifPresent(
          text ->
              context
                  .names()
                  .reportUnresolved("step that can be referred to here", text, Set.of()));
    }
    steps.ifPresent(stepSymbolTable -> step.ifPresent(stepSymbolTable::check));
    Set<String> oneOf = new LinkedHashSet<>();
    for (YamlNode.Text outcome : section.texts("came to")) {
      oneOf.add(outcome.text());
      steps.ifPresent(stepSymbolTable -> stepSymbolTable.checkOutcome(id, outcome));
    }
    String called =
        "“" + steps.map(stepSymbolTable -> stepSymbolTable.displayName(id)).orElse(id) + "”";
    String description =
        oneOf.isEmpty()
            ? called + " was completed"
            : called
                + " had the outcome: "
                + oneOf.stream()
                    .map(
                        outcome ->
                            steps
                                .map(stepSymbolTable -> stepSymbolTable.displayName(id, outcome))
                                .orElse(outcome))
                    .collect(Collectors.joining(" or "));
    return new Criterion.CameTo(id, oneOf, section.optionalString("words").orElse(description));
  }

  /** Parses a test that one date is at most a given period before another. */
  private Criterion notLongBefore(YamlSection section) {
    Optional<Field> first = fact(section, "fact");
    Optional<Field> second = fact(section, "before");
    Stream.of(first, second)
        .flatMap(Optional::stream)
        .filter(field -> !field.kind().isDate())
        .forEach(field -> section.reportError(Kind.NOT_TOGETHER, "within", field.label()));
    Matcher within = PERIOD.matcher(section.text("within"));
    if (!within.matches()) {
      section
          .optionalText("within")
          .ifPresent(text -> context.reportBadValue(text, "a period such as 24 months or 2 years"));
    }
    int count = within.matches() ? Integer.parseInt(within.group(1)) : 1;
    ChronoUnit unit =
        within.matches()
            ? ChronoUnit.valueOf(within.group(2).toUpperCase(Locale.ROOT) + "S")
            : ChronoUnit.DAYS;
    String question =
        "“"
            + first.map(Field::label).orElse("")
            + "” is no more than "
            + Criterion.NotLongBefore.formatPeriod(count, unit)
            + " before “"
            + second.map(Field::label).orElse("")
            + "”";
    return new Criterion.NotLongBefore(
        first.map(Field::id).orElse(""),
        count,
        unit,
        second.map(Field::id).orElse(""),
        section.optionalString("words").orElse(question));
  }

  private Criterion ofFact(YamlSection section) {
    if (section.has("within")) {
      return notLongBefore(section);
    }
    return COMPARISONS.keySet().stream()
        .filter(section::has)
        .findFirst()
        .map(key -> number(section, key, fact(section, "fact")))
        .orElseGet(() -> factIs(section));
  }

  /** Parses a comparison with a literal number or with another numeric fact. */
  private Criterion number(YamlSection section, String key, Optional<Field> field) {
    String operand = section.text(key);
    boolean plain = operand.matches("\\d{1,9}");
    Optional<Field> other = plain ? Optional.empty() : fact(section, key);
    Stream.of(field, other)
        .flatMap(Optional::stream)
        .filter(factField -> factField.kind() != FieldKind.NUMBER)
        .forEach(factField -> section.reportError(Kind.NOT_TOGETHER, key, factField.label()));
    String label =
        section
            .optionalString("words")
            .orElseGet(
                () ->
                    field.map(Field::label).orElse("")
                        + ": "
                        + key
                        + " "
                        + other.map(Field::label).orElse(operand));
    return new Criterion.NumberIs(
        field.map(Field::id).orElse(""),
        Objects.requireNonNull(COMPARISONS.get(key)),
        plain ? Long.parseLong(operand) : 0,
        plain ? Optional.empty() : Optional.of(operand),
        label);
  }

  private List<Criterion> subConditions(YamlSection section, String key) {
    List<Criterion> subConditions = section.items(key).stream().map(this::criterion).toList();
    if (subConditions.isEmpty()) {
      section.reportError(Kind.NO_PARTS, key);
    }
    return subConditions;
  }

  private Criterion factIs(YamlSection section) {
    Optional<Field> field = fact(section, "fact");
    Set<String> oneOf = new LinkedHashSet<>();
    for (YamlNode.Text answer : section.texts("is")) {
      oneOf.add(answer.text());
      field.ifPresent(f -> new FieldParser(context).checkAnswer(f, answer));
    }
    if (oneOf.isEmpty()) {
      oneOf.add("yes");
      field
          .filter(f -> f.kind() != FieldKind.YES_NO)
          .ifPresent(f -> section.reportError(Kind.ANSWER_NOT_SAID, f.label()));
    }
    String label =
        section.optionalString("words").orElseGet(() -> field.map(f -> label(f, oneOf)).orElse(""));
    return new Criterion.FactIs(field.map(Field::id).orElse(""), oneOf, label);
  }

  private static String label(Field field, Set<String> oneOf) {
    if (field.kind() == FieldKind.YES_NO) {
      return oneOf.contains("yes") ? field.label() : field.label() + ": no";
    }
    return field.label()
        + ": "
        + oneOf.stream()
            .map(field::labelOf)
            .map(CriterionParser::inSentence)
            .collect(Collectors.joining(" or "));
  }

  /** Keeps the capitals of names and abbreviations. */
  private static String inSentence(String answer) {
    return answer.length() > 1 && Character.isUpperCase(answer.charAt(1))
        ? answer
        : Sentence.uncapitalise(answer);
  }

  private Criterion age(YamlSection section) {
    String born = fact(section, "born").map(Field::id).orElse("");
    String on = fact(section, "on").map(Field::id).orElse("");
    int from = section.has("from age") ? number(section, "from age") : 0;
    int under = section.has("under age") ? number(section, "under age") : Criterion.AgeAt.OLDEST;
    return new Criterion.AgeAt(born, on, from, under, section.text("words"));
  }

  private Optional<Field> fact(YamlSection section, String key) {
    Optional<YamlNode.Text> id = section.requiredText(key);
    id.ifPresent(text -> context.names().check(vocabulary, text));
    return id.flatMap(text -> context.field(vocabulary, text.text()));
  }

  private int number(YamlSection section, String key) {
    return section
        .requiredText(key)
        .map(text -> context.wholeNumber(text, "[0-9]{1,3}", "a whole number"))
        .orElse(1);
  }
}
