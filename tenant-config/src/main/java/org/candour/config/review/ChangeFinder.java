package org.candour.config.review;

import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.candour.config.edit.YamlEdit;
import org.candour.config.edit.YamlEdits;
import org.candour.config.form.EditablePolicy;
import org.candour.config.form.FormErrorFormatter;
import org.candour.config.form.PolicySectionRemoval;
import org.candour.config.form.SharedRule;
import org.candour.config.parser.NationalRuleParser;
import org.candour.config.prose.PolicyChanges;
import org.candour.config.prose.PolicyClause;
import org.candour.config.prose.PolicyStatement;
import org.candour.config.review.ChangeLine.Found;
import org.candour.config.review.ChangeLine.Risk;
import org.candour.domain.framework.Framework;
import org.candour.domain.pathway.ReviewType;
import org.candour.domain.pathway.TimeLimitShape;
import org.candour.domain.rule.Rule;
import org.candour.domain.rule.Sentence;
import org.candour.engine.dryrun.CaseDifference;
import org.jspecify.annotations.Nullable;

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
          Map.entry("asks", "question"),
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
          NationalRuleParser.DEPARTURES);
  private static final List<String> TITLES = List.of("name", "duty", "decision", "endorsement");
  private static final Set<String> WORDING =
      Set.of("task", "done", "event", "hint", "otherwise", "phase", "clock", "milestone");

  private static final String REWORDED = "wording of the rule: ";

  /** The lists whose order means something. */
  private static final Set<String> ORDERED = Set.of("stages", "facts", "rotates", "columns");

  private static final Set<CaseDifference.Kind> DATES =
      Set.of(
          CaseDifference.Kind.SOONER,
          CaseDifference.Kind.LATER,
          CaseDifference.Kind.DATED,
          CaseDifference.Kind.UNDATED);

  private final DraftComparison comparison;
  private final EditablePolicy before;
  private final EditablePolicy after;
  private final FormErrorFormatter names;
  private final List<Departure> departures;
  private final List<Found> found = new ArrayList<>();

  ChangeFinder(DraftComparison comparison) {
    this.comparison = comparison;
    this.before = comparison.oldText();
    this.after = comparison.text();
    this.names = FormErrorFormatter.of(comparison.draft(), comparison.base());
    this.departures = comparison.departures();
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
              Risk.REMOVAL,
              difference ->
                  difference.kind() == CaseDifference.Kind.OWED_BY_OTHERS
                      && difference.owes().equals(heir)));
    }
    compareSection("");
    compareUnattachedRules();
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

  /** A form can write the same list in another order, or a sole item as a list. */
  private static boolean isSame(String key, @Nullable Object old, @Nullable Object now) {
    return Objects.equals(old, now)
        || (old != null
            && now != null
            && !ORDERED.contains(key)
            && Set.copyOf(PolicyTree.items(old)).equals(Set.copyOf(PolicyTree.items(now))));
  }

  private void compareSection(String at) {
    Map<String, Object> old = before.keys(at);
    Map<String, Object> now = after.keys(at);
    boolean limits = false;
    for (String key : union(old, now)) {
      if (isSame(key, old.get(key), now.get(key))
          || PolicySectionRemoval.RULE_DEFINITION_KEYS.contains(key)
          || (at.isEmpty() && UNLISTED.contains(key))) {
        continue;
      }
      String path = PolicyTree.child(at, key);
      boolean sections =
          Stream.of(old, now)
              .allMatch(keys -> keys.getOrDefault(key, Map.of()) instanceof Map<?, ?>);
      if (TITLES.contains(key) && old.containsKey(key) && now.containsKey(key)) {
        add(at, Risk.WORDING, "“" + old.get(key) + "” is renamed “" + now.get(key) + "”", false);
      } else if (sections && MEMBERS.containsKey(key)) {
        compareMembers(path, MEMBERS.getOrDefault(key, ""));
      } else if (sections && key.equals("referral")) {
        compareSection(path);
      } else if (PolicyTree.isStep(at) && PolicyTree.LIMIT_KEYS.contains(key)) {
        limits = true;
      } else if (!followsInsertion(at, key)) {
        compareSetting(at, key, List.of(key));
      }
    }
    if (limits) {
      compareSetting(
          at, "limits", union(old, now).stream().filter(PolicyTree.LIMIT_KEYS::contains).toList());
    }
    compareRule(at, at);
  }

  private static List<String> union(Map<String, Object> old, Map<String, Object> now) {
    return Stream.concat(now.keySet().stream(), old.keySet().stream()).distinct().toList();
  }

  /** Returns whether a step's order changed only because a new step was put before it. */
  private boolean followsInsertion(String at, String key) {
    return key.equals("after")
        && PolicyTree.stepAt(comparison.framework(), at).stream()
            .flatMap(step -> step.guard().after().stream())
            .anyMatch(
                way -> !before.layout().has(EditablePolicy.parentPath(at) + "." + way.step()));
  }

  private void compareMembers(String at, String kind) {
    Map<String, Object> old = before.keys(at);
    Map<String, Object> now = after.keys(at);
    for (String id : union(old, now)) {
      String path = at + "." + id;
      Object was = old.get(id);
      Object is = now.get(id);
      if (was == null) {
        // A source document only serves citations, so it ranks below the change that cites it.
        add(
            path,
            at.equals("documents") ? Risk.WORDING : Risk.ADDITION,
            in(at) + "new " + kind + " “" + name(is, id) + "”" + describeNew(path),
            true);
      } else if (is == null) {
        add(path, Risk.REMOVAL, in(at) + kind + " “" + name(was, id) + "” is removed", true);
      } else if (was instanceof Map<?, ?> && is instanceof Map<?, ?>) {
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

  private String name(@Nullable Object member, String id) {
    Map<String, Object> keys = PolicyTree.keys(member);
    return WordDiff.shorten(
        member instanceof String text
            ? text
            : TITLES.stream()
                .map(keys::get)
                .filter(Objects::nonNull)
                .map(Object::toString)
                .findFirst()
                .orElseGet(() -> names.value(id)));
  }

  private String describeNew(String path) {
    if (PolicyTree.isStep(path)) {
      return PolicyTree.stepAt(comparison.framework(), path)
          .map(
              step ->
                  ", for "
                      + step.owner().displayText()
                      + deadlines(comparison.framework(), path).stream()
                          .findFirst()
                          .map(deadline -> ", due " + deadline)
                          .orElse(""))
          .orElse("");
    }
    if (path.matches(".*\\.(options|outcomes)\\.[^.]+")) {
      return "yes".equals(after.keys(path).get("closes")) ? ", which ends the review" : "";
    }
    int steps = after.keys(path + ".steps").size();
    int seats = after.keys(path + ".seats").size();
    return steps + seats == 0
        ? ""
        : ", with "
            + (steps + seats)
            + (steps > 0 ? " step" : " member")
            + (steps + seats == 1 ? "" : "s");
  }

  private void compareSetting(String at, String key, List<String> keys) {
    String path = PolicyTree.child(at, key);
    Map<String, Object> old = before.keys(at);
    Map<String, Object> now = after.keys(at);
    old.keySet().retainAll(keys);
    now.keySet().retainAll(keys);
    after.layout().paths().stream()
        .filter(inner -> PolicyTree.within(inner, path) && inner.endsWith(".rule"))
        .forEach(inner -> compareRule(EditablePolicy.parentPath(inner), at));
    List<YamlEdit> edits = YamlEdits.between(at, withoutRules(old), withoutRules(now));
    if (edits.isEmpty()) {
      return;
    }
    String label =
        key.equals("limits")
            ? ""
            : FormErrorFormatter.describeLocation(after, path)
                .replaceFirst("^.*: ", "")
                .replaceFirst("\\?$", "");
    Optional<String> amount =
        edits.size() == 1
                && edits.get(0) instanceof YamlEdit.Put put
                && put.value() instanceof String value
                && value.matches("(day )?\\d.*")
                && before.layout().value(put.path()).orElse(List.of()) instanceof String was
            ? Optional.of((label.isEmpty() ? "" : label + ": ") + WordDiff.of(was, value))
            : Optional.empty();
    String how =
        amount
            .or(() -> label.isEmpty() ? addedOrRemovedDeadlines(at) : Optional.empty())
            .or(() -> WORDING.contains(key) ? Optional.empty() : inSentences(at, keys))
            .orElseGet(
                () ->
                    label.isEmpty()
                        ? "its deadlines have changed"
                        : label + inValues(old.get(key), now.get(key)));
    add(
        path,
        WORDING.contains(key) ? Risk.WORDING : Risk.SETTING,
        in(at) + how,
        !WORDING.contains(key));
  }

  /** Describes each of a step's deadlines that is counted from an event. */
  private static List<String> deadlines(Framework framework, String at) {
    return PolicyTree.stepAt(framework, at).stream()
        .flatMap(step -> step.limits().stream())
        .flatMap(
            limit ->
                limit.shape() instanceof TimeLimitShape.Within within
                    ? Stream.of(within.limit().since(within.anchor().name()))
                    : Stream.empty())
        .toList();
  }

  private Optional<String> addedOrRemovedDeadlines(String at) {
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

  private Optional<String> inSentences(String at, List<String> keys) {
    List<String> lines =
        comparison.sentences().stream()
            .filter(change -> !change.topic().equals(PolicyChanges.THE_RULE))
            .filter(
                change ->
                    keys.stream()
                        .anyMatch(key -> PolicyTree.within(change.at(), PolicyTree.child(at, key))))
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
    return topic
        + (gone.isEmpty()
            ? "adds " + quoted(added)
            : added.isEmpty()
                ? "removes " + quoted(gone)
                : WordDiff.of(PolicyStatement.joinLines(gone), PolicyStatement.joinLines(added)));
  }

  private static String quoted(List<String> lines) {
    return "“" + WordDiff.shorten(PolicyStatement.joinLines(lines).replaceFirst("\\.$", "")) + "”";
  }

  private String inValues(@Nullable Object old, @Nullable Object now) {
    if (now == null) {
      return " removed";
    }
    if (now.toString().contains("{") || String.valueOf(old).contains("{")) {
      return old == null ? " set" : " changed";
    }
    return ": "
        + (old == null ? WordDiff.shorten(inWords(now)) : WordDiff.of(inWords(old), inWords(now)));
  }

  private String inWords(Object value) {
    return PolicyTree.items(value).stream()
        .map(item -> names.value(item.toString()))
        .collect(Collectors.joining(", "));
  }

  private static Object withoutRules(Object value) {
    if (value instanceof List<?> items) {
      return items.stream().map(ChangeFinder::withoutRules).toList();
    }
    if (!(value instanceof Map<?, ?>)) {
      return value;
    }
    Map<String, Object> keys = PolicyTree.keys(value);
    keys.keySet().removeAll(PolicySectionRemoval.RULE_DEFINITION_KEYS);
    keys.replaceAll((key, child) -> withoutRules(child));
    return keys;
  }

  /** Reports a rule where it is defined, which is one place however many share it. */
  private void compareRule(String at, String section) {
    if (after.layout().has(PolicyTree.child(at, "says"))
        && after.keys(at).get("rule") instanceof String id) {
      Rule now = comparison.framework().rules().get(id);
      Rule old =
          comparison
              .oldFramework()
              .rules()
              .getOrDefault(
                  id,
                  comparison
                      .oldFramework()
                      .rules()
                      .get(String.valueOf(before.keys(at).get("rule"))));
      if (old != null && now != null) {
        compareRule(section, old, now);
      }
    }
  }

  private void compareRule(String at, Rule old, Rule now) {
    String subject = at.isEmpty() ? "Rule " + now.id() + ": " : in(at);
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
    Set<Object> ids = new LinkedHashSet<>();
    Stream.of(after, before)
        .flatMap(
            policy -> PolicyTree.items(policy.layout().value("rules").orElse(List.of())).stream())
        .forEach(rule -> ids.add(PolicyTree.keys(rule).getOrDefault("rule", "")));
    for (Object id : ids) {
      Rule old = comparison.oldFramework().rules().get(id.toString());
      Rule now = comparison.framework().rules().get(id.toString());
      if (old != null && now != null) {
        compareRule("", old, now);
      } else if (old != null) {
        add("", Risk.REMOVAL, "The rule “" + WordDiff.shorten(old.text()) + "” is removed", false);
      } else if (now != null
          && comparison.oldFramework().rules().values().stream()
              .noneMatch(rule -> rule.text().equals(now.text()))) {
        add("", Risk.ADDITION, "New rule “" + WordDiff.shorten(now.text()) + "”", false);
      }
    }
  }

  private String in(String at) {
    String trail = (after.layout().has(at) ? after : before).breadcrumb(at);
    return trail.isEmpty() ? "" : trail + ": ";
  }

  private void add(String at, Risk risk, String text, boolean affectsCases) {
    boolean national =
        risk != Risk.WORDING
            && risk != Risk.ADDITION
            && !at.isEmpty()
            && departures.stream()
                .flatMap(departure -> departure.settings().stream())
                .anyMatch(setting -> PolicyTree.within(setting, at));
    Set<List<String>> steps = new HashSet<>();
    for (Framework framework :
        affectsCases
            ? List.of(comparison.oldFramework(), comparison.framework())
            : List.<Framework>of()) {
      String review =
          PolicyTree.pathwayAt(framework, at)
              .filter(type -> !type.isOfCase())
              .map(ReviewType::name)
              .orElse("");
      PolicyTree.stepAt(framework, at)
          .ifPresent(
              step ->
                  Stream.of(step.name(), step.taskName())
                      .forEach(name -> steps.add(List.of(review, name))));
    }
    found.add(
        new Found(
            Sentence.capitalise(text),
            national ? Risk.NATIONAL_RULE : risk,
            difference ->
                steps.contains(List.of(difference.review(), difference.step()))
                    && (PolicyTree.isStep(at)
                        || DATES.contains(difference.kind()) == at.endsWith(".limits"))));
  }
}
