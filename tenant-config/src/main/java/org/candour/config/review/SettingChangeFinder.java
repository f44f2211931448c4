package org.candour.config.review;

import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.candour.config.edit.YamlEdit;
import org.candour.config.edit.YamlEdits;
import org.candour.config.form.EditablePolicy;
import org.candour.config.form.FormErrorFormatter;
import org.candour.config.prose.PolicyChanges;
import org.candour.config.prose.PolicyStatement;
import org.candour.config.review.ChangeLine.Risk;
import org.candour.config.schema.KeyGroup;
import org.candour.config.tree.PolicyNode;
import org.candour.config.tree.PolicyPath;
import org.candour.domain.framework.Framework;
import org.candour.domain.pathway.TimeLimitShape;

/** Finds and words the change to one setting of a draft, such as a deadline or a quorum. */
final class SettingChangeFinder {
  private final DraftComparison comparison;
  private final EditablePolicy before;
  private final EditablePolicy after;
  private final FormErrorFormatter names;
  private final RuleChangeFinder rules;
  private final FoundChanges changes;

  SettingChangeFinder(
      DraftComparison comparison,
      FormErrorFormatter names,
      RuleChangeFinder rules,
      FoundChanges changes) {
    this.comparison = comparison;
    this.before = comparison.oldText();
    this.after = comparison.text();
    this.names = names;
    this.rules = rules;
    this.changes = changes;
  }

  void compareSetting(PolicyPath at, String key, List<String> keys) {
    PolicyPath path = at.child(key);
    PolicyNode old = before.at(at).only(keys);
    PolicyNode now = after.at(at).only(keys);
    after.ruledSections().stream()
        .filter(inner -> inner.isWithin(path))
        .forEach(inner -> rules.compareRule(inner, at));
    List<YamlEdit> edits =
        YamlEdits.between(RuleChangeFinder.withoutRules(old), RuleChangeFinder.withoutRules(now));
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
    changes.add(
        path, wording ? Risk.WORDING : Risk.SETTING, changes.in(at) + description, !wording);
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
  static List<String> deadlines(Framework framework, PolicyPath at) {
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

  Optional<String> inSentences(PolicyPath at, List<String> keys) {
    List<PolicyChanges.Changed> sentences =
        comparison.sentences().stream()
            .filter(change -> !change.topic().equals(PolicyChanges.THE_RULE))
            .filter(
                change ->
                    keys.stream()
                        .anyMatch(key -> PolicyPath.of(change.at()).isWithin(at.child(key))))
            .toList();
    // A new sentence says what was set. Those that change beside it only follow from it.
    boolean anyNew = sentences.stream().anyMatch(change -> change.was().isEmpty());
    List<String> lines =
        sentences.stream()
            .filter(change -> !anyNew || change.was().isEmpty())
            .map(SettingChangeFinder::describe)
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
}
