package org.candour.config.review;

import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.candour.config.edit.YamlEdit;
import org.candour.config.edit.YamlEdits;
import org.candour.config.form.EditablePolicy;
import org.candour.config.form.FormErrorFormatter;
import org.candour.config.form.ReturnQuestions;
import org.candour.config.form.SectionNames;
import org.candour.config.form.SharedRule;
import org.candour.config.parser.NationalRuleParser;
import org.candour.config.pathway.PathwayGraph;
import org.candour.config.prose.PolicyChanges;
import org.candour.config.prose.PolicyClause;
import org.candour.config.prose.PolicyStatement;
import org.candour.config.review.ChangeLine.Found;
import org.candour.config.review.ChangeLine.Kind;
import org.candour.config.review.ChangeLine.Risk;
import org.candour.config.schema.KeyGroup;
import org.candour.config.tree.PolicyNode;
import org.candour.config.tree.PolicyPath;
import org.candour.domain.framework.Framework;
import org.candour.domain.pathway.OutcomeEffect;
import org.candour.domain.pathway.ReviewType;
import org.candour.domain.pathway.Step;
import org.candour.domain.pathway.StepGraph;
import org.candour.domain.pathway.StepGuard.After;
import org.candour.domain.pathway.TimeLimitShape;
import org.candour.domain.rule.Plural;
import org.candour.domain.rule.Rule;
import org.candour.domain.rule.Sentence;
import org.candour.engine.dryrun.CaseDifference;

/**
 * Lists a draft's changes by comparing the two documents. One edit gives one line, however many
 * sentences of the plain-English policy repeat it.
 */
final class ChangeFinder {
  /** What one member of each collection is called. */
  private static final Map<String, String> MEMBERS =
      Map.ofEntries(
          Map.entry("agencies", "organisation"),
          Map.entry("posts", "role"),
          Map.entry("bodies", "panel or group"),
          Map.entry("seats", "member"),
          Map.entry("reviews", "type of review"),
          Map.entry("steps", "step"),
          Map.entry("case duties", "case duty"),
          Map.entry("duties", "recurring task"),
          Map.entry("facts", "case detail"),
          Map.entry("options", "outcome"),
          Map.entry("outcomes", "outcome"),
          Map.entry("tests", "review criterion"),
          Map.entry("papers", "paper"),
          Map.entry("agenda", "agenda item"),
          Map.entry("documents", "source document"),
          Map.entry("words", "local term"),
          Map.entry("tags", "shared name"),
          Map.entry("outside", "outside body"),
          Map.entry("ladders", "escalation route"));

  private static final Set<String> UNLISTED =
      Set.of(
          "version",
          "in force from",
          "changes",
          "examples",
          "rules",
          NationalRuleParser.DEPARTURES,
          NationalRuleParser.COVERED);

  private static final String REWORDED = "wording of the rule: ";

  private static final Set<CaseDifference.Kind> DATES =
      Set.of(
          CaseDifference.Kind.SOONER,
          CaseDifference.Kind.LATER,
          CaseDifference.Kind.DATED,
          CaseDifference.Kind.UNDATED,
          CaseDifference.Kind.TIME_LIMIT);
  private static final Set<CaseDifference.Kind> OF_PANELS =
      Set.of(CaseDifference.Kind.PANEL, CaseDifference.Kind.QUORUM, CaseDifference.Kind.NO_QUORUM);

  private final DraftComparison comparison;
  private final EditablePolicy before;
  private final EditablePolicy after;
  private final FormErrorFormatter names;
  private final List<Departure> departures;
  private final SharedParts shared;
  private final List<Found> found = new ArrayList<>();

  ChangeFinder(DraftComparison comparison) {
    this.comparison = comparison;
    this.before = comparison.oldText();
    this.after = comparison.text();
    this.names = FormErrorFormatter.of(comparison.draft(), comparison.base());
    this.departures = comparison.departures();
    this.shared = new SharedParts(comparison.oldFramework(), comparison.framework());
  }

  List<Found> all() {
    EditablePolicy base = comparison.base().text().orElseThrow();
    for (OrganisationMerge merge : OrganisationMerge.between(base, after)) {
      String heir = comparison.framework().register().agencyName(merge.former());
      found.add(
          new Found(
              base.breadcrumb("agencies." + merge.former())
                  + " merges into "
                  + after.breadcrumb("agencies." + merge.successor())
                  + ", with its seats, people and open work",
              Kind.REMOVED,
              Risk.REMOVAL,
              difference ->
                  difference.kind() == CaseDifference.Kind.OWED_BY_OTHERS
                      && difference.owes().equals(heir),
              List.of()));
    }
    compareSection(PolicyPath.ROOT);
    compareUnattachedRules();
    comparison.framework().pathways().forEach(this::compareOrderOfQuestions);
    listOfferedDetails(true, "is no longer used by any review, so any case can record it");
    listOfferedDetails(false, "can now be recorded only in the reviews that use it");
    Set<String> texts = found.stream().map(Found::text).collect(Collectors.toSet());
    Set<String> seen = new HashSet<>();
    return found.stream()
        // Wording that only follows its setting is the same change.
        .filter(
            change ->
                !change.text().contains(REWORDED)
                    || !texts.contains(change.text().replace(REWORDED, "")))
        .filter(change -> seen.add(change.text()))
        .toList();
  }

  /** Two mappings are equal in any order, so comparing sections does not find this. */
  private void compareOrderOfQuestions(ReviewType type) {
    PolicyPath steps = PolicyPath.of(PathwayGraph.stepsPath(type));
    List<PolicyPath> forms = new ArrayList<>(List.of(steps.parent().child("referral")));
    type.steps().forEach(step -> forms.add(steps.child(step.id())));
    for (PolicyPath form : forms) {
      PolicyNode old = before.at(form).get("asks");
      PolicyNode now = after.at(form).get("asks");
      List<String> details = after.at(form).texts("facts");
      Predicate<String> ordered = id -> old.has(id) && now.has(id) && !details.contains(id);
      if (!old.keys().stream()
          .filter(ordered)
          .toList()
          .equals(now.keys().stream().filter(ordered).toList())) {
        add(
            form.child("asks"),
            Risk.WORDING,
            in(form) + "the questions are in a different order",
            true);
      }
    }
  }

  private void listOfferedDetails(boolean gained, String change) {
    shared
        .offeredDifferently(gained)
        .forEach(
            (fact, types) ->
                found.add(
                    new Found(
                        "Case detail “" + name(after.at("facts").get(fact), fact) + "” " + change,
                        Kind.CHANGED,
                        Risk.SETTING,
                        difference -> false,
                        types)));
  }

  /** A form can write the same list in another order, or a sole item as a list. */
  private static boolean isSame(String key, PolicyNode old, PolicyNode now) {
    return old.equals(now)
        || (old.exists()
            && now.exists()
            && !KeyGroup.ORDERED_LISTS.contains(key)
            && Set.copyOf(old.items()).equals(Set.copyOf(now.items())));
  }

  private void compareSection(PolicyPath at) {
    PolicyNode old = before.at(at);
    PolicyNode now = after.at(at);
    boolean limits = false;
    for (String key : now.keysWith(old)) {
      if (isSame(key, old.get(key), now.get(key))
          || key.equals("asks")
          || KeyGroup.RULE_DEFINITION.contains(key)
          || (at.isRoot() && UNLISTED.contains(key))) {
        continue;
      }
      PolicyPath path = at.child(key);
      boolean sections =
          Stream.of(old, now)
              .allMatch(section -> !section.has(key) || section.get(key).isMapping());
      if (KeyGroup.TITLES.contains(key) && old.has(key) && now.has(key)) {
        // The same question can be on several forms.
        boolean question = !at.isRoot() && at.parent().endsWith("asks");
        String form = question ? in(at.parent().parent()) : "";
        add(
            at,
            Risk.WORDING,
            form + "“" + old.get(key) + "” is renamed “" + now.get(key) + "”",
            question);
      } else if (sections && MEMBERS.containsKey(key)) {
        compareMembers(path, MEMBERS.getOrDefault(key, ""), old.get(key), now.get(key));
      } else if (sections && key.equals("referral")) {
        compareSection(path);
      } else if (at.isStep() && KeyGroup.STEP_LIMITS.contains(key)) {
        limits = true;
      } else if (!followsInsertion(at, key) && !followsOwner(key, old, now)) {
        compareSetting(at, key, List.of(key));
      }
    }
    compareQuestions(at);
    if (limits) {
      compareSetting(
          at, "limits", now.keysWith(old).stream().filter(KeyGroup.STEP_LIMITS::contains).toList());
    }
    compareRule(at, at);
  }

  /** Returns whether a step's order changed with a step or outcome that was added or removed. */
  private boolean followsInsertion(PolicyPath at, String key) {
    return (key.equals("after") || key.equals("after one of"))
        && (waitsForOneMissing(at, comparison.framework(), comparison.oldFramework())
            || waitsForOneMissing(at, comparison.oldFramework(), comparison.framework()));
  }

  private static boolean waitsForOneMissing(PolicyPath at, Framework own, Framework other) {
    return at.stepIn(own).stream()
        .flatMap(step -> StepGraph.links(step).stream())
        .anyMatch(
            link ->
                at.parent()
                    .child(link.step())
                    .stepIn(other)
                    .filter(step -> StepGraph.outcomeIds(step).containsAll(link.outcomes()))
                    .isEmpty());
  }

  /** Returns whether a step lost the wording of its event only because that named its owner. */
  private static boolean followsOwner(String key, PolicyNode old, PolicyNode now) {
    return key.equals("event") && !now.has(key) && !old.get("who").equals(now.get("who"));
  }

  /**
   * Compares what is asked, which includes a referral's case details and a return's default
   * question.
   */
  private void compareQuestions(PolicyPath form) {
    PolicyPath at = form.child("asks");
    PolicyNode old = ReturnQuestions.of(before, comparison.oldFramework(), form);
    PolicyNode now = ReturnQuestions.of(after, comparison.framework(), form);
    for (String id : now.keysWith(old)) {
      boolean kept =
          (old.has(id) || before.at(form.child("facts")).texts().contains(id))
              && (now.has(id) || after.at(form.child("facts")).texts().contains(id));
      boolean required = now.get(id).has("rule");
      if (kept && required != old.get(id).has("rule")) {
        add(
            at.child(id),
            Risk.SETTING,
            in(at)
                + "“"
                + name(now.get(id), id)
                + (required ? "” must now be answered" : "” is now optional"),
            true);
        if (!before.has(at.child(id)) || !after.has(at.child(id))) {
          old.put(id, withoutRules(old.get(id).orEmpty()));
          now.put(id, withoutRules(now.get(id).orEmpty()));
        }
      }
    }
    compareMembers(at, "question", old, now);
  }

  private void compareMembers(PolicyPath at, String kind, PolicyNode old, PolicyNode now) {
    for (String id : now.keysWith(old)) {
      PolicyPath path = at.child(id);
      PolicyNode was = old.get(id);
      PolicyNode is = now.get(id);
      if (!was.exists()) {
        if (!comesWithAnother(path)) {
          add(
              path,
              Risk.ADDITION,
              in(at) + "new " + kind + " “" + name(is, id) + "”" + describeNew(path),
              true);
          listContents(path);
        }
      } else if (!is.exists()) {
        add(path, Risk.REMOVAL, in(at) + kind + " “" + name(was, id) + "” is removed", true);
      } else if (is.has("replaced by") && !was.has("replaced by")) {
        add(
            path,
            Risk.REMOVAL,
            in(at) + kind + " “" + name(was, id) + "” is no longer asked for",
            true);
      } else if (was.isMapping() && is.isMapping() && before.has(path) && after.has(path)) {
        if (!was.equals(is)) {
          compareSection(path);
        }
      } else if (!name(was, id).equals(name(is, id))) {
        add(
            path,
            Risk.WORDING,
            in(at) + "“" + name(was, id) + "” is renamed “" + name(is, id) + "”",
            false);
      } else if (!was.equals(is)) {
        add(path, Risk.SETTING, in(at) + kind + " “" + name(is, id) + "” has changed", true);
      }
    }
  }

  /**
   * Returns whether a new item is part of another edit: the source that a change cites, or the
   * progress report and impact check of an action plan that is added to existing steps.
   */
  private boolean comesWithAnother(PolicyPath added) {
    if (added.parent().text().equals("documents")) {
      return comparison.framework().rules().values().stream()
          .anyMatch(rule -> rule.cites().document().equals(after.at(added).text()));
    }
    PolicyNode step = after.at(added);
    return added.isStep()
        && before.has(added.parent())
        && (step.has("reports on actions") || step.get("for each").is("completed action"))
        && after.at(added.parent()).children().stream()
            .anyMatch(plan -> plan.get("makes").is("actions") && !before.has(plan.path()));
  }

  /** Lists what an approver needs to know of a new type of review, decision or panel. */
  private void listContents(PolicyPath added) {
    for (String key : List.of("tests", "steps", "options", "agenda")) {
      PolicyNode members = after.at(added.child(key));
      if (members.isMapping()) {
        compareMembers(
            added.child(key), MEMBERS.getOrDefault(key, ""), PolicyNode.MISSING, members);
      }
    }
    inSentences(added, List.of("quorum"))
        .ifPresent(quorum -> add(added, Risk.ADDITION, in(added) + quorum, false));
  }

  private String name(PolicyNode member, String id) {
    return WordDiff.shorten(
        member.isText()
            ? member.text()
            : SectionNames.title(member).orElseGet(() -> names.value(id)));
  }

  private String describeNew(PolicyPath path) {
    if (path.isStep()) {
      return path.stepIn(comparison.framework())
          .map(
              step ->
                  ", for "
                      + step.owner().displayText()
                      + deadlines(comparison.framework(), path).stream()
                          .findFirst()
                          .map(deadline -> ", due " + deadline)
                          .orElse("")
                      + listed(", before ", followers(path, link -> true)))
          .orElse("");
    }
    if (path.text().matches(".*\\.(options|outcomes)\\.[^.]+")) {
      return describeOutcome(path.parent().parent(), path.key());
    }
    int steps = after.at(path.child("steps")).keys().size();
    int seats = after.at(path.child("seats")).keys().size();
    String noun = steps > 0 ? "step" : "member";
    return steps + seats == 0 ? "" : ", with " + Plural.count(steps + seats, noun);
  }

  private String describeOutcome(PolicyPath at, String outcome) {
    Optional<OutcomeEffect> effect =
        at.stepIn(comparison.framework()).map(step -> step.effect(outcome));
    if (effect.filter(OutcomeEffect::closes).isPresent()) {
      return ", which ends the review";
    }
    List<Step> again =
        effect.stream()
            .flatMap(found -> found.reopens().stream())
            .flatMap(id -> at.parent().child(id).stepIn(comparison.framework()).stream())
            .toList();
    return listed(", which goes back to ", again)
        + listed(", which leads to ", followers(at, link -> link.outcomes().contains(outcome)));
  }

  /** Returns the steps that wait for the one at a path, by a link that passes the test. */
  private List<Step> followers(PolicyPath at, Predicate<After> test) {
    return at.pathwayIn(comparison.framework()).stream()
        .flatMap(review -> review.steps().stream())
        .filter(step -> !step.isReplaced())
        .filter(
            step ->
                StepGraph.links(step).stream()
                    .anyMatch(link -> link.step().equals(at.key()) && test.test(link)))
        .toList();
  }

  private static String listed(String lead, List<Step> steps) {
    return steps.isEmpty()
        ? ""
        : lead + Sentence.and(steps.stream().map(step -> "“" + step.name() + "”").toList());
  }

  private void compareSetting(PolicyPath at, String key, List<String> keys) {
    PolicyPath path = at.child(key);
    PolicyNode old = before.at(at).only(keys);
    PolicyNode now = after.at(at).only(keys);
    after.ruledSections().stream()
        .filter(inner -> inner.isWithin(path))
        .forEach(inner -> compareRule(inner, at));
    List<YamlEdit> edits = YamlEdits.between(withoutRules(old), withoutRules(now));
    if (edits.isEmpty()) {
      return;
    }
    String label =
        key.equals("limits")
            ? ""
            : FormErrorFormatter.describeLocation(after, path.text())
                .replaceFirst("^.*: ", "")
                .replaceFirst("\\?$", "");
    boolean wording = KeyGroup.WORDING.contains(key);
    Optional<String> specific =
        changedAmount(edits).map(amount -> label.isEmpty() ? amount : label + ": " + amount);
    if (specific.isEmpty() && label.isEmpty()) {
      specific = addedOrRemovedDeadlines(at);
    }
    if (specific.isEmpty() && !wording) {
      specific = inSentences(at, keys);
    }
    String description =
        specific.orElseGet(
            () ->
                label.isEmpty()
                    ? "its deadlines have changed"
                    : label + inValues(old.get(key), now.get(key)));
    add(path, wording ? Risk.WORDING : Risk.SETTING, in(at) + description, !wording);
  }

  /** Describes the edits if all that they change is one number or period. */
  private Optional<String> changedAmount(List<YamlEdit> edits) {
    if (edits.size() != 1 || !(edits.get(0) instanceof YamlEdit.Put put)) {
      return Optional.empty();
    }
    PolicyNode old = before.at(put.path());
    String now = PolicyNode.of(put.value()).text();
    return old.isText() && now.matches("(day )?\\d.*")
        ? Optional.of(WordDiff.of(old.text(), now))
        : Optional.empty();
  }

  /** Describes each of a step's deadlines that is counted from an event. */
  private static List<String> deadlines(Framework framework, PolicyPath at) {
    return at.stepIn(framework).stream()
        .flatMap(step -> step.limits().stream())
        .flatMap(
            limit ->
                limit.shape() instanceof TimeLimitShape.Within within
                    ? Stream.of(within.limit().since(within.anchor().name()))
                    : Stream.empty())
        .toList();
  }

  private Optional<String> addedOrRemovedDeadlines(PolicyPath at) {
    List<String> old = deadlines(comparison.oldFramework(), at);
    List<String> now = deadlines(comparison.framework(), at);
    if (old.size() == now.size()) {
      return Optional.empty();
    }
    return Optional.of(
            Stream.concat(
                    now.stream().filter(due -> !old.contains(due)).map(due -> "now due " + due),
                    old.stream()
                        .filter(due -> !now.contains(due))
                        .map(due -> "no longer due " + due))
                .collect(Collectors.joining("; ")))
        .filter(text -> !text.isEmpty());
  }

  private Optional<String> inSentences(PolicyPath at, List<String> keys) {
    List<PolicyChanges.Changed> changes =
        comparison.sentences().stream()
            .filter(change -> !change.topic().equals(PolicyChanges.THE_RULE))
            .filter(
                change ->
                    keys.stream()
                        .anyMatch(key -> PolicyPath.of(change.at()).isWithin(at.child(key))))
            .toList();
    // A new sentence says what was set. Those that change beside it only follow from it.
    boolean anyNew = changes.stream().anyMatch(change -> change.was().isEmpty());
    List<String> lines =
        changes.stream()
            .filter(change -> !anyNew || change.was().isEmpty())
            .map(ChangeFinder::describe)
            .distinct()
            .limit(2)
            .toList();
    return lines.isEmpty() ? Optional.empty() : Optional.of(String.join("; ", lines));
  }

  private static String describe(PolicyChanges.Changed change) {
    String topic = change.topic().isEmpty() ? "" : change.topic() + ": ";
    if (change.was().isEmpty() || change.is().isEmpty()) {
      return topic
          + (change.is().isEmpty() ? "no longer " : "now ")
          + quoted(change.is().isEmpty() ? change.was() : change.is());
    }
    List<String> added =
        change.is().stream()
            .filter(line -> !change.was().contains(line) && !line.matches("\\d+ unchanged items?"))
            .toList();
    List<String> gone =
        change.was().stream()
            .filter(line -> !change.is().contains(line) && !line.matches("\\d+ unchanged items?"))
            .toList();
    if (added.isEmpty() && gone.isEmpty()) {
      return topic + "reordered";
    }
    if (gone.isEmpty()) {
      return topic + "adds " + quoted(added);
    }
    if (added.isEmpty()) {
      return topic + "removes " + quoted(gone);
    }
    return topic + WordDiff.of(PolicyStatement.joinLines(gone), PolicyStatement.joinLines(added));
  }

  private static String quoted(List<String> lines) {
    return WordDiff.quote(PolicyStatement.joinLines(lines).replaceFirst("\\.$", ""));
  }

  private String inValues(PolicyNode old, PolicyNode now) {
    if (!now.exists()) {
      return " removed";
    }
    if (now.toString().contains("{") || old.toString().contains("{")) {
      return old.exists() ? " changed" : " set";
    }
    return ": "
        + (old.exists() ? WordDiff.of(inWords(old), inWords(now)) : WordDiff.shorten(inWords(now)));
  }

  private String inWords(PolicyNode value) {
    return value.items().stream()
        .map(item -> names.value(item.toString()))
        .collect(Collectors.joining(", "));
  }

  private static PolicyNode withoutRules(PolicyNode node) {
    return node.map(ChangeFinder::withoutRules).remove(KeyGroup.RULE_DEFINITION.keys());
  }

  /** Reports a rule where it is defined, which is one place however many share it. */
  private void compareRule(PolicyPath at, PolicyPath section) {
    if (after.has(at.child("says"))) {
      String id = after.ruleAt(at).orElse("");
      Rule now = comparison.framework().rules().get(id);
      Rule old =
          comparison
              .oldFramework()
              .rules()
              .getOrDefault(
                  id, comparison.oldFramework().rules().get(before.ruleAt(at).orElse("")));
      if (old != null && now != null) {
        compareRule(section, old, now);
      }
    }
  }

  private void compareRule(PolicyPath at, Rule old, Rule now) {
    String subject = at.isRoot() ? WordDiff.quote(now.text()) + ": " : in(at);
    if (old.level() != now.level() || !old.setAside().equals(now.setAside())) {
      add(
          at,
          Risk.SETTING,
          subject
              + PolicyClause.describeEnforcement(old)
              + " → "
              + PolicyClause.describeEnforcement(now),
          false);
    }
    if (!old.text().equals(now.text())) {
      add(
          at,
          Risk.WORDING,
          subject + REWORDED + WordDiff.of(old.text(), now.text()) + sharing(now),
          false);
    } else if (!old.assumed().equals(now.assumed())
        || !old.cites().section().equals(now.cites().section())) {
      add(at, Risk.WORDING, subject + "the rule’s source or assumption has changed", false);
    }
  }

  private String sharing(Rule rule) {
    int places = new SharedRule(after, rule.id().value()).places().size();
    return places > 1 ? " (in all " + places + " places that share it)" : "";
  }

  private void compareUnattachedRules() {
    Set<String> ids = new LinkedHashSet<>();
    Stream.of(after, before)
        .flatMap(policy -> policy.at("rules").items().stream())
        .forEach(rule -> ids.add(rule.text("rule")));
    for (String id : ids) {
      Rule old = comparison.oldFramework().rules().get(id);
      Rule now = comparison.framework().rules().get(id);
      if (old != null && now != null) {
        compareRule(PolicyPath.ROOT, old, now);
      } else if (old != null) {
        add(
            PolicyPath.ROOT,
            Risk.REMOVAL,
            "The rule " + WordDiff.quote(old.text()) + " is removed",
            false);
      } else if (now != null
          && comparison.oldFramework().rules().values().stream()
              .noneMatch(rule -> rule.text().equals(now.text()))) {
        add(PolicyPath.ROOT, Risk.ADDITION, "New rule " + WordDiff.quote(now.text()), false);
      }
    }
  }

  private static Kind kind(Risk risk) {
    return switch (risk) {
      case ADDITION -> Kind.ADDED;
      case REMOVAL -> Kind.REMOVED;
      default -> Kind.CHANGED;
    };
  }

  private String in(PolicyPath at) {
    String trail = (after.has(at) ? after : before).breadcrumb(at);
    return trail.isEmpty() ? "" : trail + ": ";
  }

  private void add(PolicyPath at, Risk risk, String text, boolean affectsCases) {
    boolean national =
        risk != Risk.WORDING
            && risk != Risk.ADDITION
            && !at.isRoot()
            && departures.stream()
                .filter(departure -> !departure.ownerOnly())
                .flatMap(departure -> departure.settings().stream())
                .anyMatch(setting -> PolicyPath.of(setting).isWithin(at));
    Set<List<String>> steps = new HashSet<>();
    for (Framework framework :
        affectsCases
            ? List.of(comparison.oldFramework(), comparison.framework())
            : List.<Framework>of()) {
      String review =
          at.pathwayIn(framework).filter(type -> !type.isOfCase()).map(ReviewType::name).orElse("");
      // A new step also answers for what happens to the steps that now wait for it.
      Stream.concat(
              at.stepIn(framework).stream(),
              at.isStep() && !before.has(at)
                  ? followers(at, link -> true).stream()
                  : Stream.empty())
          .forEach(
              step ->
                  Stream.of(step.name(), step.taskName())
                      .forEach(name -> steps.add(List.of(review, name))));
    }
    found.add(
        new Found(
            Sentence.capitalise(text),
            kind(risk),
            national ? Risk.NATIONAL_RULE : risk,
            difference ->
                OF_PANELS.contains(difference.kind())
                    ? changesPanel(at, risk, difference)
                    : steps.contains(List.of(difference.review(), difference.step()))
                        && (at.isStep()
                            || DATES.contains(difference.kind()) == at.endsWith("limits")),
            shared.typesUsing(at)));
  }

  /**
   * Returns whether a change at a path accounts for a difference in the panel that takes a step.
   */
  private boolean changesPanel(PolicyPath at, Risk risk, CaseDifference difference) {
    return comparison.oldFramework().pathways().stream()
        .filter(type -> difference.review().equals(type.isOfCase() ? "" : type.name()))
        .flatMap(
            type ->
                Stream.concat(
                    type.steps().stream(),
                    comparison.framework().pathway(type.id()).stream()
                        .flatMap(now -> now.steps().stream())))
        .filter(step -> step.name().equals(difference.step()))
        .flatMap(step -> step.owner().bodyId().stream())
        .map(PolicyPath.of("bodies")::child)
        .filter(at::isWithin)
        .anyMatch(
            panel ->
                switch (difference.kind()) {
                  case QUORUM ->
                      Stream.of("quorum", "recommended quorum", "business")
                          .map(panel::child)
                          .anyMatch(at::isWithin);
                  case NO_QUORUM ->
                      risk == Risk.REMOVAL
                          ? at.equals(panel) || at.isWithin(panel.child("seats"))
                          : at.endsWith("agency") || at.endsWith("held by");
                  default ->
                      Stream.of("seats", "chair", "decides by", "business")
                          .map(panel::child)
                          .anyMatch(at::isWithin);
                });
  }
}
