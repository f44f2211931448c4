package org.candour.config.parser;

import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import org.candour.config.error.ErrorCollector;
import org.candour.config.error.FrameworkError.Kind;
import org.candour.config.error.SourceLocation;
import org.candour.config.yaml.YamlNode;
import org.candour.config.yaml.YamlSection;
import org.candour.domain.form.FactRules;
import org.candour.domain.form.Field;
import org.candour.domain.form.FieldKind;
import org.candour.domain.time.CountingConvention;

/** The state shared by the section parsers while a framework is parsed. */
public final class FrameworkParseContext {
  private final SymbolTable names;
  private final RuleRegistry rules;
  private final NationalRuleParser national;
  private final ErrorCollector errors;
  private final Map<String, Field> facts = new LinkedHashMap<>();
  private final Map<String, Field> appointmentQuestions = new LinkedHashMap<>();
  private final Map<String, String> events = new LinkedHashMap<>();
  private final Map<String, YamlNode.Text> orders = new LinkedHashMap<>();
  private final StandingDutiesParser duties = new StandingDutiesParser(this);
  private final StepSymbolTable caseDuties;
  private final YamlNode.Keys reviews;
  private CountingConvention counting = CountingConvention.RECEIPT_IS_DAY_0;

  public FrameworkParseContext(YamlNode.Keys root, ErrorCollector errors) {
    this.errors = errors;
    this.names = new SymbolTable(root, errors);
    this.rules = new RuleRegistry(root, names, errors);
    this.national = new NationalRuleParser(root);
    this.caseDuties = StepSymbolTable.ofCase(root, names);
    this.reviews =
        root.at("reviews")
            .filter(YamlNode.Keys.class::isInstance)
            .map(YamlNode.Keys.class::cast)
            .orElse(new YamlNode.Keys(root.location(), Map.of()));
  }

  public SymbolTable names() {
    return names;
  }

  public RuleRegistry rules() {
    return rules;
  }

  NationalRuleParser national() {
    return national;
  }

  public ErrorCollector frameworkErrors() {
    return errors;
  }

  public void report(SourceLocation at, Kind kind, String... arguments) {
    errors.add(at, kind, arguments);
  }

  /** Reports a value that is not what its key takes, such as "a whole number". */
  public void reportBadValue(YamlNode.Text value, String expected) {
    errors.add(value.location(), Kind.BAD_VALUE, value.text(), expected);
  }

  /** Parses a number. If it does not match the pattern, reports an error and returns 1. */
  public int wholeNumber(YamlNode.Text value, String pattern, String expected) {
    if (!value.text().matches(pattern)) {
      reportBadValue(value, expected);
      return 1;
    }
    return Integer.parseInt(value.text());
  }

  /** Parses a number from 1 to 99. */
  public int count(YamlNode.Text value) {
    return wholeNumber(value, "[1-9][0-9]?", "a whole number from 1 to 99");
  }

  /** Returns the parser that accumulates the standing duties. */
  public StandingDutiesParser duties() {
    return duties;
  }

  /** Returns the names of the case's own duties, for resolving references. */
  public StepSymbolTable caseDuties() {
    return caseDuties;
  }

  /** Returns the name of the first review that has a step with this id. */
  Optional<String> stepOfReview(String step) {
    return reviews.entries().entrySet().stream()
        .filter(review -> new StepSymbolTable(review.getValue().value(), names).has(step))
        .map(review -> names.displayName(SymbolKind.REVIEW, review.getKey()))
        .findFirst();
  }

  CountingConvention counting() {
    return counting;
  }

  public void counting(CountingConvention read) {
    counting = read;
  }

  /** Parses the facts, which criteria and forms then refer to. */
  public Map<String, Field> readFacts(YamlSection root) {
    facts.putAll(root.subsections("facts", this::fact));
    orders.forEach(this::checkDateOrder);
    return facts;
  }

  /** Checks that both facts in a {@code not before} are dates. */
  private void checkDateOrder(String fact, YamlNode.Text before) {
    Field later = facts.get(fact);
    Field earlier = facts.get(before.text());
    if (later != null && earlier != null && !(later.kind().isDate() && earlier.kind().isDate())) {
      errors.add(before.location(), Kind.NOT_TOGETHER, "not before", "a fact that is not a date");
    }
  }

  /** Parses the questions that may be asked about an appointee. */
  public Map<String, Field> readAppointmentQuestions(YamlSection root) {
    appointmentQuestions.putAll(
        root.subsections("appointment asks", s -> new FieldParser(this).field(s.id(), s)));
    return appointmentQuestions;
  }

  private Field fact(YamlSection section) {
    section.optionalText("event").ifPresent(event -> events.put(section.id(), event.text()));
    Field field = new FieldParser(this).field(section.id(), section);
    FactRules factRules =
        new FactRules(
            section.flag("stays yes", false),
            section.flag("newly required", false),
            section.texts("yes if").stream().map(YamlNode.Text::text).toList());
    if (factRules.staysYes() && field.kind() != FieldKind.YES_NO) {
      section.reportError(Kind.NOT_TOGETHER, "stays yes", "an answer that is not yes or no");
    }
    boolean future = section.flag("may lie ahead", false) || field.allowsFuture();
    Optional<YamlNode.Text> before = section.optionalText("not before");
    before.ifPresent(
        text -> {
          names.check(SymbolKind.FACT, text);
          orders.put(section.id(), text);
        });
    return field.asFact(future, before.map(YamlNode.Text::text), factRules);
  }

  Optional<Field> fact(String id) {
    return Optional.ofNullable(facts.get(id));
  }

  /** Looks up a case fact or an appointment question, depending on the vocabulary. */
  Optional<Field> field(SymbolKind vocabulary, String id) {
    return vocabulary == SymbolKind.FACT
        ? fact(id)
        : Optional.ofNullable(appointmentQuestions.get(id));
  }

  java.util.Set<String> factIds() {
    return facts.keySet();
  }

  /** Returns a description of the event that a date fact records. */
  String event(String fact) {
    return events.getOrDefault(fact, names.displayName(SymbolKind.FACT, fact));
  }
}
