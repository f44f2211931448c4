package org.candour.config.review;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.candour.config.edit.YamlLayout;
import org.candour.config.form.EditablePolicy;
import org.candour.config.form.FormErrorFormatter;
import org.candour.config.form.OptionRestriction;
import org.candour.config.lint.UnreachableSteps;
import org.candour.config.prose.PolicyClause;
import org.candour.config.schema.KeyGroup;
import org.candour.config.tree.PolicyNode;
import org.candour.config.tree.PolicyPath;
import org.candour.domain.form.Replacement;
import org.candour.domain.framework.Framework;
import org.candour.domain.pathway.DecisionOption;
import org.candour.domain.pathway.Owner;
import org.candour.domain.pathway.ReviewType;
import org.candour.domain.pathway.StatutoryNotices;
import org.candour.domain.pathway.Step;
import org.candour.domain.pathway.StepGraph;
import org.candour.domain.pathway.TimeLimit;
import org.candour.domain.pathway.TimeLimitShape;
import org.candour.domain.rule.Rule;
import org.candour.engine.progress.DecidedOpening;

/**
 * Finds the national rules that a draft weakens or removes. It compares the two texts, so it does
 * not matter how the change was made. Any change to a national rule's section counts, unless it is
 * known to be harmless: wording, a stricter limit or an added requirement.
 */
final class NationalRules {
  private static final String REPLACED_BY = "replaced by";
  private static final String DONE_WITH = "done with";
  private static final String SAME_AS = "same as";

  private final DraftComparison comparison;
  private final Framework oldFramework;
  private final Framework newFramework;
  private final EditablePolicy before;
  private final EditablePolicy after;
  private final Optional<YamlLayout> update;
  private final Set<String> national;
  private final Map<String, Set<String>> changes = new LinkedHashMap<>();
  private final Map<String, String> places = new HashMap<>();
  private final Map<String, Set<String>> settings = new HashMap<>();
  private final Map<String, Set<String>> values = new HashMap<>();
  private final Set<String> weakened = new HashSet<>();

  NationalRules(DraftComparison comparison) {
    this.comparison = comparison;
    this.oldFramework = comparison.oldFramework();
    this.newFramework = comparison.framework();
    this.before = comparison.oldText();
    this.after = comparison.text();
    this.update = comparison.update();
    this.national = in(oldFramework);
  }

  /** Versions from before rules could be marked are covered by their citations and fixed limits. */
  static Set<String> in(Framework framework) {
    Stream<Rule> fixed =
        framework.pathways().stream()
            .flatMap(review -> review.steps().stream())
            .flatMap(step -> step.limits().stream())
            .filter(
                limit ->
                    limit.shape() instanceof TimeLimitShape.Within within
                        && !within.limit().skippingClosures().equals(within.limit()))
            .map(TimeLimit::rule);
    boolean marked = framework.rules().values().stream().anyMatch(Rule::national);
    return Stream.concat(
            framework.rules().values().stream()
                .filter(rule -> rule.national() || rule.cites().isLaw()),
            marked ? Stream.empty() : fixed)
        .map(rule -> rule.id().value())
        .collect(Collectors.toSet());
  }

  List<Departure> departures(List<Obstacle> obstacles) {
    List<PolicyPath> removed = new ArrayList<>();
    for (PolicyPath at : before.ruledSections()) {
      String rule = before.ruleAt(at).orElse("");
      if (national.contains(rule) && removed.stream().noneMatch(at::isWithin)) {
        compareSection(at, rule, removed);
      }
    }
    oldFramework
        .pathways()
        .forEach(review -> review.steps().forEach(step -> compareStep(review, step)));
    newFramework
        .caseTypes()
        .forEach(review -> review.steps().forEach(duty -> compareDecider(review, duty)));
    for (Obstacle obstacle : obstacles) {
      add(obstacle.rule(), obstacle.step(), obstacle.step().child("after"), obstacle.description());
      PolicyPath condition = obstacle.step().child("when");
      if (after.has(condition)) {
        noteValue(obstacle.rule(), condition, after.at(condition));
      }
    }
    DepartureReasons reasons = new DepartureReasons(after);
    return changes.entrySet().stream()
        .map(
            change -> {
              String rule = change.getKey();
              Set<String> fingerprints = fingerprints(rule, change.getValue());
              Optional<String> given = reasons.given(rule, before);
              return new Departure(
                  rule,
                  Objects.requireNonNull(oldFramework.rules().get(rule)).text(),
                  places.getOrDefault(rule, ""),
                  settings.getOrDefault(rule, Set.of()),
                  List.copyOf(change.getValue()),
                  given.filter(reason -> reasons.covers(rule, reason, fingerprints)),
                  given.filter(reason -> !reasons.covers(rule, reason, fingerprints)),
                  fingerprints,
                  !weakened.contains(rule));
            })
        .toList();
  }

  /**
   * A line such as "applies in fewer cases" stays the same as its setting changes, so both count.
   */
  private Set<String> fingerprints(String rule, Set<String> lines) {
    return Stream.concat(lines.stream(), values.getOrDefault(rule, Set.of()).stream())
        .map(DepartureReasons::fingerprint)
        .collect(Collectors.toSet());
  }

  private void noteValue(String rule, PolicyPath path, PolicyNode value) {
    values
        .computeIfAbsent(rule, id -> new HashSet<>())
        .add(path + ": " + (value.exists() ? terms(value) : ""));
  }

  private static PolicyNode terms(PolicyNode node) {
    return withoutWording(node)
        .map(NationalRules::terms)
        .remove("rule", "says", "cites", "assumed");
  }

  private void compareSection(PolicyPath at, String rule, List<PolicyPath> removed) {
    PolicyPath outermost = at;
    for (PolicyPath path : at.ancestry()) {
      if (!after.has(path) && before.at(path).has("rule")) {
        outermost = path;
      }
    }
    Optional<PolicyPath> now = counterpart(at, rule);
    if (isStepLimit(at) && !(now.isEmpty() && !isStepLimit(outermost))) {
      return;
    }
    if (now.isEmpty()) {
      removed.add(outermost);
      if (!wasRetired(outermost) && !isRemovedByUpdate(outermost)) {
        add(rule, outermost, outermost, "removed");
      }
      return;
    }
    Optional<Rule> current = after.ruleAt(now.get()).map(newFramework.rules()::get);
    current
        .map(other -> weakening(baseline(rule, other), other))
        .orElse(Optional.of("no longer required"))
        .ifPresent(how -> add(rule, at, at, how));
    if (!isMerged(at)) {
      compareKeys(rule, at, before.at(at), after.at(now.get()));
    }
  }

  /** Whether nobody was asked for a step or question, either on a form or in the report. */
  private boolean wasRetired(PolicyPath at) {
    PolicyNode replacement = before.at(at.child(REPLACED_BY));
    return replacement.exists() && !replacement.is(Replacement.REPORT.keyword());
  }

  /** Whether the draft takes an update that has dropped one of its own sections. */
  private boolean isRemovedByUpdate(PolicyPath at) {
    return update.filter(template -> !template.has(at.text())).isPresent()
        && comparison.earlierEditions().anyMatch(edition -> edition.has(at.text()));
  }

  /** Returns the old rule. A level that Candour's own update sets for it is not a departure. */
  private Rule baseline(String rule, Rule now) {
    Rule old = Objects.requireNonNull(oldFramework.rules().get(rule));
    boolean updated =
        old.level() != now.level()
            && old.id().equals(now.id())
            && after.pathsWithRule(rule).stream()
                .map(path -> path.child("level"))
                .anyMatch(level -> after.has(level) && isFromUpdate(level, after.at(level)));
    return updated ? old.at(now.level()) : old;
  }

  private boolean isMerged(PolicyPath at) {
    return after.at(at).has(SAME_AS)
        && oldFramework.pathways().stream()
            .anyMatch(
                review ->
                    review.steps().stream()
                        .anyMatch(
                            step ->
                                PolicyPath.ofStep(review, step.id()).equals(at)
                                    && mergedInto(review, step).isPresent()));
  }

  /** Returns the case duty that now gives a step's notice, to all the same recipients. */
  private Optional<Step> mergedInto(ReviewType review, Step step) {
    return newFramework
        .pathway(review.id())
        .flatMap(type -> type.step(step.id()))
        .flatMap(Step::sameAs)
        .flatMap(id -> newFramework.ofCase().flatMap(duties -> duties.step(id)))
        .filter(
            other ->
                step instanceof Step.Obligation old
                    && other instanceof Step.Obligation duty
                    && StatutoryNotices.shareDeadline(old, duty)
                    && duty.recipients().containsAll(old.recipients()));
  }

  private static boolean isStepLimit(PolicyPath at) {
    return at.text()
        .matches("(reviews\\.[^.]+\\.steps|case duties)\\.[^.]+\\.(limits|extension).*");
  }

  /** List items are matched by rule, because their positions shift. */
  private Optional<PolicyPath> counterpart(PolicyPath at, String rule) {
    PolicyPath list = at.withoutIndexes();
    if (list.equals(at) || after.at(at.child("rule")).is(rule)) {
      return Optional.of(at).filter(after::has);
    }
    for (PolicyPath path : after.pathsWithRule(rule)) {
      if (list.text().equals("rules") || path.withoutIndexes().equals(list)) {
        return Optional.of(path);
      }
    }
    boolean hasNewRule =
        after.ruleAt(at).filter(id -> !oldFramework.rules().containsKey(id)).isPresent();
    return hasNewRule ? Optional.of(at) : Optional.empty();
  }

  /** Describes how a rule's enforcement or standing has been lowered; empty if it has not. */
  static Optional<String> weakening(Rule old, Rule now) {
    if (now.level().compareTo(old.level()) > 0) {
      return Optional.of(
          PolicyClause.describeEnforcement(old) + " → " + PolicyClause.describeEnforcement(now));
    }
    if (old.level() == now.level() && old.setAside().isPresent() && now.setAside().isEmpty()) {
      return Optional.of("anyone can now depart from it with a reason");
    }
    return (old.national() && !now.national())
            || (old.cites().isLaw() && !now.cites().isLaw() && !now.national())
        ? Optional.of("no longer marked as a national rule")
        : Optional.empty();
  }

  private void compareKeys(String rule, PolicyPath at, PolicyNode old, PolicyNode now) {
    for (String key : old.keysWith(now)) {
      boolean skipped =
          KeyGroup.NEUTRAL.contains(key)
              || KeyGroup.RULE_DEFINITION.contains(key)
              || (at.isStep() && KeyGroup.STEP_LIMITS.contains(key));
      if (!skipped && !old.get(key).equals(now.get(key))) {
        compareKey(rule, at, key, old.get(key), now.get(key));
      }
    }
  }

  private void compareKey(String rule, PolicyPath at, String key, PolicyNode old, PolicyNode now) {
    PolicyPath path = at.child(key);
    if (isFromUpdate(path, now)
        || staysRequired(at, key, now)
        || isStillReported(at, key, old, now)) {
      return;
    }
    if (!old.exists() || old.is("not set") || old.is("no")) {
      if (KeyGroup.RELAXING.contains(key) && !now.is("no")) {
        report(rule, path, relaxation(key));
      }
    } else if (key.equals("who")) {
      changes(rule, at, path)
          .add(
              where(at)
                  + ": "
                  + WordDiff.of(
                      named(before, old),
                      named(after, now.exists() ? now : PolicyNode.of("no one"))));
    } else if (hasOwnRule(old) || (at.endsWith("asks") && !now.exists())) {
      // It is compared under its own rule, or it is an optional question.
      return;
    } else if (key.equals("when") || key.equals("for")) {
      if (now.exists()
          && !withoutWording(old).equals(withoutWording(now))
          && !(after.at(at).has("duty") && implies(withoutWording(old), withoutWording(now)))) {
        report(rule, path, "applies to different cases");
      }
    } else if (old.isMapping()
        && (now.isMapping() || key.equals("asks") || key.equals("steps") || key.equals("tests"))) {
      compareKeys(rule, path, old, now);
    } else if (!now.exists()) {
      report(rule, path, "removed");
    } else if (!isHarmless(at, key, old, now)) {
      report(
          rule,
          path,
          old.isText() && now.isText()
              ? WordDiff.of(named(before, old), named(after, now))
              : "changed");
    }
  }

  /** An update comes from the source of the national rules, so it cannot weaken them. */
  private boolean isFromUpdate(PolicyPath path, PolicyNode now) {
    return update
        .filter(template -> template.has(path.parent().text()) && template.node(path).equals(now))
        .isPresent();
  }

  /** Whether a report only covers more reviews, or shows the same tables in other sections. */
  private boolean isStillReported(PolicyPath at, String key, PolicyNode old, PolicyNode now) {
    if (key.equals("counts")) {
      return now.exists()
          ? at.text().contains(".period report")
              && old.exists()
              && now.texts().containsAll(old.texts())
          : at.endsWith("period report");
    }
    if (!key.equals("shows") || !at.text().contains(".period report.sections.")) {
      return false;
    }
    PolicyNode sections = after.at(at.parent());
    return sections.keys().stream()
        .flatMap(id -> sections.get(id).get(key).items().stream())
        .toList()
        .containsAll(old.items());
  }

  /**
   * Whether it is asked for again, is no longer excused in past entries, or is a question that must
   * be answered in the report.
   */
  private static boolean staysRequired(PolicyPath at, String key, PolicyNode now) {
    if (!now.exists()) {
      return Set.of(REPLACED_BY, DONE_WITH, SAME_AS, "newly required").contains(key);
    }
    return key.equals(REPLACED_BY) && !at.isStep() && now.is(Replacement.REPORT.keyword());
  }

  private static String relaxation(String key) {
    return switch (key) {
      case "closes" -> "now ends the review";
      case REPLACED_BY, DONE_WITH, SAME_AS -> "no one is asked for it any more";
      default -> "applies in fewer cases";
    };
  }

  private static boolean isHarmless(PolicyPath at, String key, PolicyNode old, PolicyNode now) {
    boolean label =
        at.text().matches(".*\\.(options|answers|outcomes|one of|any of)") && old.isText();
    return label
        || withoutWording(old).equals(withoutWording(now))
        || (KeyGroup.CUMULATIVE_LISTS.contains(key) && now.items().containsAll(old.items()));
  }

  private static boolean hasOwnRule(PolicyNode value) {
    return value.items().stream().allMatch(item -> item.has("rule"));
  }

  static PolicyNode withoutWording(PolicyNode node) {
    if (node.isList() && node.items().size() == 1) {
      return withoutWording(node.items().get(0));
    }
    return node.map(NationalRules::withoutWording).remove("words", "name");
  }

  /**
   * Whether the new condition holds in every case where the old one did, so a duty is still owed
   * there.
   */
  private static boolean implies(PolicyNode old, PolicyNode now) {
    if (now.isList()) {
      return now.items().stream().allMatch(part -> implies(old, part));
    }
    return old.equals(now)
        || (old.isList() && old.items().stream().anyMatch(part -> implies(part, now)))
        || (now.keys().equals(List.of("any of"))
            && now.items("any of").stream().anyMatch(part -> implies(old, part)));
  }

  private void compareStep(ReviewType review, Step step) {
    Optional<ReviewType> next = newFramework.pathway(review.id());
    Optional<Step> now = next.flatMap(type -> type.step(step.id()));
    if (next.isEmpty() || now.isEmpty()) {
      return;
    }
    PolicyPath at = PolicyPath.ofStep(review, step.id());
    Optional<Step> merged = mergedInto(review, step);
    for (TimeLimit limit : step.limits()) {
      if (national.contains(limit.rule().id().value())) {
        LimitComparison.weakening(limit, merged.orElse(now.get()))
            .ifPresent(
                how -> {
                  add(limit.rule().id().value(), at, at.child("limits"), how);
                  noteValue(
                      limit.rule().id().value(),
                      at,
                      after.at(at).only(KeyGroup.STEP_LIMITS.keys()));
                });
      }
    }
    if (step instanceof Step.Decision old && now.get() instanceof Step.Decision decision) {
      compareOptions(at, old, decision);
    }
    if (merged.isEmpty() && national.contains(step.rule().id().value())) {
      lostPrerequisite(review, step, next.get())
          .or(() -> lostBranch(review, step, next.get(), now.get()))
          .ifPresent(how -> add(step.rule().id().value(), at, at.child("after"), how));
    }
  }

  /** Finds a national decision that someone else now makes, in a review that opens it decided. */
  private void compareDecider(ReviewType review, Step duty) {
    Optional<ReviewType> next = duty.opens().flatMap(newFramework::pathway);
    Optional<Step.Decision> skipped =
        next.flatMap(type -> duty.decidedAs().flatMap(id -> DecidedOpening.decision(type, id)));
    if (skipped.isEmpty()) {
      return;
    }
    Set<Owner> accepted = new HashSet<>(Set.of(skipped.get().owner()));
    oldFramework
        .pathway(review.id())
        .ifPresent(
            old ->
                old.step(duty.id())
                    .filter(was -> was.opens().equals(duty.opens()) && was.decidedAs().isPresent())
                    .ifPresent(was -> accepted.addAll(deciders(old, was))));
    Optional<String> rule =
        Stream.of(skipped.get().rule(), next.orElseThrow().rule())
            .map(found -> found.id().value())
            .filter(national::contains)
            .findFirst();
    for (Owner decider : deciders(review, duty)) {
      if (rule.isPresent() && !accepted.contains(decider)) {
        add(
            rule.get(),
            PolicyPath.ofStep(next.orElseThrow(), skipped.get().id()),
            PolicyPath.ofStep(review, duty.id()).child("decided as"),
            "can now be decided by " + decider.displayText() + ", in “" + review.name() + "”");
      }
    }
  }

  /** Returns who makes the last decisions before a duty. */
  private static List<Owner> deciders(ReviewType review, Step duty) {
    List<Step> before =
        review.steps().stream()
            .filter(step -> step instanceof Step.Decision && review.precedes(step.id(), duty.id()))
            .toList();
    return before.stream()
        .filter(step -> before.stream().noneMatch(later -> review.precedes(step.id(), later.id())))
        .map(Step::owner)
        .toList();
  }

  /** Finds new ways to avoid a review in the cases where a national rule requires one. */
  private void compareOptions(PolicyPath at, Step.Decision old, Step.Decision now) {
    for (DecisionOption none : old.options()) {
      String rule = none.rule().orElse(old.rule()).id().value();
      if (!none.concepts().contains(OptionRestriction.NO_REVIEW)
          || none.onlyWhen().isEmpty()
          || !national.contains(rule)) {
        continue;
      }
      for (DecisionOption option : now.options()) {
        boolean known =
            old.options().stream()
                .anyMatch(before -> before.id().equals(option.id()) && canAvoidReview(before));
        if (!known && canAvoidReview(option)) {
          add(
              rule,
              at,
              at.child("options").child(option.id()),
              "“" + option.label() + "” can be chosen even when a review is required");
        }
      }
    }
  }

  private static boolean canAvoidReview(DecisionOption option) {
    return option.onlyWhen().isEmpty()
        && option.effect().reopens().isEmpty()
        && !option.concepts().contains(OptionRestriction.STATUTORY_REVIEW);
  }

  private static Optional<String> lostPrerequisite(ReviewType review, Step step, ReviewType next) {
    return step.guard()
        .prerequisites()
        .flatMap(way -> review.step(way.step()).stream())
        .filter(
            earlier ->
                next.step(earlier.id()).isPresent() && !next.precedes(earlier.id(), step.id()))
        .findFirst()
        .map(earlier -> "no longer waits for “" + earlier.name() + "”");
  }

  /** Describes an earlier step's outcome after which a step is no longer asked for. */
  static Optional<String> lostBranch(ReviewType review, Step step, ReviewType next, Step now) {
    for (Step earlier : review.steps()) {
      Optional<Step> kept =
          next.step(earlier.id()).filter(other -> review.precedes(earlier.id(), step.id()));
      if (kept.isEmpty()) {
        continue;
      }
      boolean direct =
          step.guard().prerequisites().anyMatch(way -> way.step().equals(earlier.id()));
      List<String> outcomes = StepGraph.outcomeIds(earlier);
      boolean always =
          outcomes.stream().allMatch(old -> StepGraph.follows(review, step, earlier, old));
      for (String outcome : StepGraph.outcomeIds(kept.get())) {
        boolean known = outcomes.contains(outcome);
        boolean expected =
            known
                ? StepGraph.follows(review, step, earlier, outcome)
                : direct && always && kept.get().effect(outcome).reopens().isEmpty();
        if (expected && !StepGraph.follows(next, now, kept.get(), outcome)) {
          return Optional.of(
              known
                  ? "no longer follows “" + UnreachableSteps.label(earlier, outcome) + "”"
                  : "does not follow “" + UnreachableSteps.label(kept.get(), outcome) + "”");
        }
      }
    }
    return Optional.empty();
  }

  private void report(String rule, PolicyPath path, String how) {
    noteValue(rule, path, after.at(path));
    weakened.add(rule);
    changes(rule, path, path)
        .add(
            FormErrorFormatter.describeLocation(before, path.text()).replaceFirst("\\?$", "")
                + ": "
                + how);
  }

  private void add(String rule, PolicyPath at, PolicyPath setting, String how) {
    weakened.add(rule);
    changes(rule, at, setting).add(where(at) + ": " + how);
  }

  private Set<String> changes(String rule, PolicyPath at, PolicyPath setting) {
    places.putIfAbsent(rule, at.text());
    settings.computeIfAbsent(rule, id -> new HashSet<>()).add(setting.text());
    return changes.computeIfAbsent(rule, id -> new LinkedHashSet<>());
  }

  private String where(PolicyPath at) {
    String trail = before.breadcrumb(at);
    return trail.isEmpty() ? "The rule" : trail;
  }

  private static String named(EditablePolicy policy, PolicyNode value) {
    return FormErrorFormatter.of(policy).value(value.toString());
  }
}
