package org.candour.config.part;

import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import org.candour.config.defect.Defect.Kind;
import org.candour.config.defect.Defects;
import org.candour.config.tree.Node;
import org.candour.config.tree.Section;
import org.candour.form.Field;
import org.candour.form.FieldKind;
import org.candour.time.Counting;

/** The state shared by the section parsers while a framework is parsed. */
public final class PartContext {
  private final IntroducedNames names;
  private final RuleBook rules;
  private final Defects defects;
  private final Map<String, Field> facts = new LinkedHashMap<>();
  private final Map<String, Field> appointmentAsks = new LinkedHashMap<>();
  private final Map<String, String> events = new LinkedHashMap<>();
  private final Map<String, Node.Text> orders = new LinkedHashMap<>();
  private final DutiesPart duties = new DutiesPart(this);
  private final StepNames caseDuties;
  private final Node.Keys reviews;
  private Counting counting = Counting.RECEIPT_IS_DAY_0;

  public PartContext(Node.Keys root, Defects defects) {
    this.defects = defects;
    this.names = new IntroducedNames(root, defects);
    this.rules = new RuleBook(root, names, defects);
    this.caseDuties = StepNames.ofCase(root, names);
    this.reviews =
        root.at("reviews")
            .filter(Node.Keys.class::isInstance)
            .map(Node.Keys.class::cast)
            .orElse(new Node.Keys(root.place(), Map.of()));
  }

  public IntroducedNames names() {
    return names;
  }

  public RuleBook rules() {
    return rules;
  }

  public Defects defects() {
    return defects;
  }

  /** Returns the parser that accumulates the standing duties. */
  public DutiesPart duties() {
    return duties;
  }

  /** Returns the names of the case's own duties, for resolving references. */
  public StepNames caseDuties() {
    return caseDuties;
  }

  /** Returns the name of the first review that has a step with this id. */
  Optional<String> stepOfReview(String step) {
    return reviews.entries().entrySet().stream()
        .filter(review -> new StepNames(review.getValue().value(), names).has(step))
        .map(review -> names.called(Name.REVIEW, review.getKey()))
        .findFirst();
  }

  Counting counting() {
    return counting;
  }

  public void counting(Counting read) {
    counting = read;
  }

  /** Parses the facts, which criteria and forms then refer to. */
  public Map<String, Field> readFacts(Section root) {
    facts.putAll(root.each("facts", this::fact));
    orders.forEach(this::ordered);
    return facts;
  }

  /** Checks that both facts in a {@code not before} are dates. */
  private void ordered(String fact, Node.Text before) {
    Field later = facts.get(fact);
    Field earlier = facts.get(before.text());
    if (later != null && earlier != null && !(isDay(later) && isDay(earlier))) {
      defects.add(
          before.place(), Kind.NOT_TOGETHER, "not before", "a fact that does not take a date");
    }
  }

  private static boolean isDay(Field fact) {
    return fact.kind() == FieldKind.DAY || fact.kind() == FieldKind.MOMENT;
  }

  /** Parses the questions that may be asked about an appointee. */
  public Map<String, Field> readAppointmentAsks(Section root) {
    appointmentAsks.putAll(
        root.each("appointment asks", s -> new FieldPart(this).field(s.id(), s)));
    return appointmentAsks;
  }

  private Field fact(Section section) {
    section.maybe("event").ifPresent(event -> events.put(section.id(), event.text()));
    Field field = new FieldPart(this).field(section.id(), section);
    Field placed = section.yes("may lie ahead", false) ? field.lyingAhead() : field;
    Optional<Node.Text> before = section.maybe("not before");
    before.ifPresent(
        text -> {
          names.check(Name.FACT, text);
          orders.put(section.id(), text);
        });
    return before.map(Node.Text::text).map(placed::notBefore).orElse(placed);
  }

  Optional<Field> fact(String id) {
    return Optional.ofNullable(facts.get(id));
  }

  /** Looks up a case fact or an appointment question, depending on the vocabulary. */
  Optional<Field> field(Name vocabulary, String id) {
    return vocabulary == Name.FACT ? fact(id) : Optional.ofNullable(appointmentAsks.get(id));
  }

  java.util.Set<String> factIds() {
    return facts.keySet();
  }

  /** Returns a description of the event that a date fact records. */
  String event(String fact) {
    return events.getOrDefault(fact, names.called(Name.FACT, fact));
  }
}
