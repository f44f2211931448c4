package org.candour.config.part;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import org.candour.config.defect.Defect.Kind;
import org.candour.config.tree.Node;
import org.candour.config.tree.Section;
import org.candour.criteria.Criterion;
import org.candour.form.Ask;
import org.candour.form.Option;
import org.candour.pathway.Choice;
import org.candour.pathway.EndorsementOutcome;
import org.candour.pathway.Guard;
import org.candour.pathway.Owner;
import org.candour.pathway.Sequel;
import org.candour.pathway.Step;
import org.candour.pathway.StepMails;
import org.candour.pathway.TimeLimit;
import org.candour.rule.Rule;

/** Parses one step of a review: a duty, a decision or an endorsement. */
final class StepPart {
  private static final String NOT_SET = "not set";
  private static final String AGREES = "a manager agrees first";

  private final PartContext known;
  private final StepNames steps;
  private final Map<String, Set<String>> blind = new LinkedHashMap<>();
  private final Map<String, StepMails> mails = new LinkedHashMap<>();

  StepPart(PartContext known, StepNames steps) {
    this.known = known;
    this.steps = steps;
  }

  /** Returns, by step, the steps that are hidden from its owner. */
  Map<String, Set<String>> blind() {
    return blind;
  }

  /** Returns the step-specific email settings, by step. */
  Map<String, StepMails> mails() {
    return mails;
  }

  Step step(Section section) {
    Set<String> unseen =
        section.texts("blind to").stream().map(steps::check).collect(Collectors.toSet());
    if (!unseen.isEmpty()) {
      blind.put(section.id(), unseen);
    }
    if (section.has("decision")) {
      return decision(section);
    }
    return section.has("endorsement") ? endorsement(section) : duty(section);
  }

  Step duty(Section section) {
    named(section);
    List<Option> answers = new FieldPart(known).options(section, "answers");
    boolean byReferral = section.yes("done by referral", false);
    if (byReferral && !answers.isEmpty()) {
      section.missing(Kind.NOT_TOGETHER, "done by referral", "answers");
    }
    notice(section);
    Common its = common(section, answers.stream().map(Option::id).collect(Collectors.toSet()));
    return new Step.Obligation(
        section.id(),
        section.text("duty"),
        its.rule(),
        its.guard(),
        its.limits(),
        its.owner(),
        its.asks(),
        answers,
        section.texts("tells").stream().map(new OwnerPart(known)::told).toList(),
        byReferral,
        involving(section, answers.stream().map(Option::id).collect(Collectors.toSet())),
        agreedFirst(section, its.owner()));
  }

  /** Parses the text of the notification email, which requires recipients under {@code tells}. */
  private void notice(Section section) {
    Optional<String> says = section.maybe("notice says").map(Node.Text::text);
    if (says.isPresent()) {
      mails.put(section.id(), new StepMails(Optional.empty(), says));
      if (!section.holds("tells")) {
        section.missing(Kind.MISSING, "tells");
      }
    }
  }

  /**
   * Parses whether a manager must approve first, which is valid only for a step answered by each
   * agency.
   */
  private static boolean agreedFirst(Section section, Owner owner) {
    boolean asked = section.yes(AGREES, false);
    if (asked && !(owner instanceof Owner.ByAgency)) {
      section.missing(Kind.NOT_TOGETHER, AGREES, "who: " + owner.name());
    }
    return asked;
  }

  /** Parses the answers that mark an agency as involved. */
  private Set<String> involving(Section section, Set<String> answers) {
    List<Node.Text> said = section.texts("involves");
    said.stream()
        .filter(answer -> !answers.contains(answer.text()))
        .forEach(answer -> known.names().dangling("answer", answer, answers));
    return said.stream().map(Node.Text::text).collect(Collectors.toSet());
  }

  private Step decision(Section section) {
    named(section);
    Map<String, Choice> options = section.entries("options", this::choice);
    Common its = common(section, options.keySet());
    if (options.isEmpty()) {
      section.missing(Kind.MISSING, "options");
    }
    return new Step.Decision(
        section.id(),
        section.text("decision"),
        its.rule(),
        its.guard(),
        its.limits(),
        its.owner(),
        its.asks(),
        List.copyOf(options.values()),
        ladder(section),
        section.yes("recommends", false),
        section.maybe("business").map(Node.Text::text),
        businessWhen(section));
  }

  /** Parses the condition under which the decision counts as its kind of business. */
  private Optional<Criterion> businessWhen(Section section) {
    if (section.holds("business when") && !section.holds("business")) {
      section.missing(Kind.MISSING, "business");
    }
    return new CriterionPart(known).maybe(section, "business when");
  }

  /** Parses the escalation path. The key is required, even if its value is "not set". */
  private Optional<String> ladder(Section section) {
    return section
        .needed("if they disagree")
        .flatMap(section::text)
        .filter(text -> !text.text().equals(NOT_SET))
        .map(text -> known.names().check(Name.LADDER, text));
  }

  private Choice choice(Node node) {
    if (node instanceof Node.Text text) {
      String id = text.place().path().substring(text.place().path().lastIndexOf('.') + 1);
      return new Choice(id, text.text(), Optional.empty(), Optional.empty(), Set.of());
    }
    return Section.read(
        node,
        known.defects(),
        s ->
            new Choice(
                s.id(),
                s.text("name"),
                new CriterionPart(known).maybe(s, "when"),
                known.rules().maybe(s),
                s.texts("counts as").stream().map(Node.Text::text).collect(Collectors.toSet()),
                sequel(s)));
  }

  private Sequel sequel(Section section) {
    return new Sequel(
        section.texts("reopens").stream().map(steps::check).collect(Collectors.toSet()),
        section.yes("closes", false));
  }

  private Step endorsement(Section section) {
    named(section);
    String decision = section.maybe("on").map(Node.Text::text).orElse("");
    Map<String, EndorsementOutcome> outcomes =
        section.each("outcomes", outcome -> outcome(outcome, decision));
    Common its = common(section, outcomes.keySet());
    return new Step.Endorsement(
        section.id(),
        section.text("endorsement"),
        its.rule(),
        its.guard(),
        its.limits(),
        its.owner(),
        its.asks(),
        section.needed("on").flatMap(section::text).map(steps::check).orElse(""),
        List.copyOf(outcomes.values()),
        WordSet.SILENCE.of(section.needed("silence means").flatMap(section::text), known.defects()),
        section.maybe("returns").map(text -> WordSet.TIMES.of(Optional.of(text), known.defects())));
  }

  private EndorsementOutcome outcome(Section section, String decision) {
    Optional<String> instead =
        section.maybe("decides instead").map(option -> steps.checkOutcome(decision, option));
    if (instead.isPresent()
        && section.node("then").orElse(null) instanceof Node.Text then
        && then.text().equals("goes back")) {
      section.missing(Kind.NOT_TOGETHER, "decides instead", "then: goes back");
    }
    boolean restStands = section.yes("the rest stands", false);
    if (restStands
        && section.node("then").orElse(null) instanceof Node.Text then
        && then.text().equals("goes on")) {
      section.missing(Kind.NOT_TOGETHER, "the rest stands", "then: goes on");
    }
    return new EndorsementOutcome(
        section.id(),
        section.text("name"),
        WordSet.EFFECTS.of(section.needed("then").flatMap(section::text), known.defects()),
        sequel(section),
        section.texts("rules out").stream().map(Node.Text::text).collect(Collectors.toSet()),
        instead,
        restStands);
  }

  private void named(Section section) {
    known.names().slug(new Node.Text(section.place(), section.id()));
    section.maybe("event");
  }

  private Common common(Section section, Set<String> options) {
    Rule rule = known.rules().of(section);
    StepMails its =
        new StepMails(
            new RemindersPart(known).reminders(section),
            Optional.ofNullable(mails.get(section.id())).flatMap(StepMails::notice));
    if (its.reminders().isPresent()) {
      mails.put(section.id(), its);
    }
    return new Common(
        rule,
        new GuardPart(known, steps).guard(section),
        new LimitPart(known, steps).limits(section, rule),
        new OwnerPart(known).who(section),
        asks(section, rule, options));
  }

  /** Returns the step's questions, followed by its {@code must contain} confirmations. */
  private List<Ask> asks(Section section, Rule rule, Set<String> options) {
    List<Ask> all = new ArrayList<>(new AskPart(known).asks(section, options));
    section
        .entries("must contain", node -> new PackPart(known, rule).ask(node))
        .values()
        .forEach(
            ask -> {
              if (all.stream().anyMatch(other -> other.field().id().equals(ask.field().id()))) {
                section.missing(
                    Kind.NAME_TWICE, ask.field().id(), "a question", "what it must contain");
              }
              all.add(ask);
            });
    return all;
  }

  /** The properties shared by every kind of step. */
  private record Common(
      Rule rule, Guard guard, List<TimeLimit> limits, Owner owner, List<Ask> asks) {}
}
