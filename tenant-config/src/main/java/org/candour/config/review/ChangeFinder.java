package org.candour.config.review;

import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.candour.config.form.EditablePolicy;
import org.candour.config.form.FormErrorFormatter;
import org.candour.config.form.ReturnQuestions;
import org.candour.config.form.SectionNames;
import org.candour.config.parser.NationalRuleParser;
import org.candour.config.pathway.PathwayGraph;
import org.candour.config.review.ChangeLine.Found;
import org.candour.config.review.ChangeLine.Kind;
import org.candour.config.review.ChangeLine.Risk;
import org.candour.config.schema.KeyGroup;
import org.candour.config.tree.PolicyNode;
import org.candour.config.tree.PolicyPath;
import org.candour.domain.framework.Framework;
import org.candour.domain.pathway.ReviewType;
import org.candour.domain.pathway.StepGraph;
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

  private final DraftComparison comparison;
  private final EditablePolicy before;
  private final EditablePolicy after;
  private final FormErrorFormatter names;
  private final SharedParts shared;
  private final FoundChanges changes;
  private final RuleChangeFinder rules;
  private final SettingChangeFinder settings;

  ChangeFinder(DraftComparison comparison) {
    this.comparison = comparison;
    this.before = comparison.oldText();
    this.after = comparison.text();
    this.names = FormErrorFormatter.of(comparison.draft(), comparison.base());
    this.shared = new SharedParts(comparison.oldFramework(), comparison.framework());
    this.changes = new FoundChanges(comparison, shared);
    this.rules = new RuleChangeFinder(comparison, changes);
    this.settings = new SettingChangeFinder(comparison, names, rules, changes);
  }

  List<Found> all() {
    EditablePolicy base = comparison.base().text().orElseThrow();
    for (OrganisationMerge merge : OrganisationMerge.between(base, after)) {
      String heir = comparison.framework().register().agencyName(merge.former());
      changes.add(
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
    rules.compareUnattachedRules();
    comparison.framework().pathways().forEach(this::compareOrderOfQuestions);
    listOfferedDetails(true, "is no longer used by any review, so any case can record it");
    listOfferedDetails(false, "can now be recorded only in the reviews that use it");
    List<Found> found = changes.all();
    Set<String> texts = found.stream().map(Found::text).collect(Collectors.toSet());
    Set<String> seen = new HashSet<>();
    return found.stream()
        // Wording that only follows its setting is the same change.
        .filter(
            change ->
                !change.text().contains(RuleChangeFinder.REWORDED)
                    || !texts.contains(change.text().replace(RuleChangeFinder.REWORDED, "")))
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
        changes.add(
            form.child("asks"),
            Risk.WORDING,
            changes.in(form) + "the questions are in a different order",
            true);
      }
    }
  }

  private void listOfferedDetails(boolean gained, String change) {
    shared
        .offeredDifferently(gained)
        .forEach(
            (fact, types) ->
                changes.add(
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
        // The same question can be on several forms, and the same member on several panels.
        boolean question = !at.isRoot() && at.parent().endsWith("asks");
        boolean ofPanel = at.isBelow(PolicyPath.of("bodies"));
        String where = question || ofPanel ? changes.in(at.parent()) : "";
        changes.add(
            at,
            Risk.WORDING,
            where + "“" + old.get(key) + "” is renamed “" + now.get(key) + "”",
            question);
      } else if (sections && MEMBERS.containsKey(key)) {
        compareMembers(path, MEMBERS.getOrDefault(key, ""), old.get(key), now.get(key));
      } else if (sections && key.equals("referral")) {
        compareSection(path);
      } else if (at.isStep() && KeyGroup.STEP_LIMITS.contains(key)) {
        limits = true;
      } else if (!followsInsertion(at, key) && !followsOwner(key, old, now)) {
        settings.compareSetting(at, key, List.of(key));
      }
    }
    compareQuestions(at);
    if (limits) {
      settings.compareSetting(
          at, "limits", now.keysWith(old).stream().filter(KeyGroup.STEP_LIMITS::contains).toList());
    }
    rules.compareRule(at, at);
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
        changes.add(
            at.child(id),
            Risk.SETTING,
            changes.in(at)
                + "“"
                + name(now.get(id), id)
                + (required ? "” must now be answered" : "” is now optional"),
            true);
        if (!before.has(at.child(id)) || !after.has(at.child(id))) {
          old.put(id, RuleChangeFinder.withoutRules(old.get(id).orEmpty()));
          now.put(id, RuleChangeFinder.withoutRules(now.get(id).orEmpty()));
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
          changes.add(
              path,
              Risk.ADDITION,
              changes.in(at)
                  + "new "
                  + kind
                  + " “"
                  + name(is, id)
                  + "”"
                  + new AdditionDescriber(comparison).describeNew(path),
              true);
          listContents(path);
        }
      } else if (!is.exists()) {
        changes.add(
            path,
            Risk.REMOVAL,
            changes.in(at) + kind + " “" + name(was, id) + "” is removed",
            true);
      } else if (is.has("replaced by") && !was.has("replaced by")) {
        changes.add(
            path,
            Risk.REMOVAL,
            changes.in(at) + kind + " “" + name(was, id) + "” is no longer asked for",
            true);
      } else if (was.isMapping() && is.isMapping() && before.has(path) && after.has(path)) {
        if (!was.equals(is)) {
          compareSection(path);
        }
      } else if (!name(was, id).equals(name(is, id))) {
        changes.add(
            path,
            Risk.WORDING,
            changes.in(at) + "“" + name(was, id) + "” is renamed “" + name(is, id) + "”",
            false);
      } else if (!was.equals(is)) {
        changes.add(
            path,
            Risk.SETTING,
            changes.in(at) + kind + " “" + name(is, id) + "” has changed",
            true);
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
    settings
        .inSentences(added, List.of("quorum"))
        .ifPresent(quorum -> changes.add(added, Risk.ADDITION, changes.in(added) + quorum, false));
  }

  private String name(PolicyNode member, String id) {
    return WordDiff.shorten(
        member.isText()
            ? member.text()
            : SectionNames.title(member).orElseGet(() -> names.value(id)));
  }
}
