package org.candour.config.form;

import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.IntStream;
import org.candour.config.tree.PolicyPath;

/**
 * A part of a policy that no builder owns, and whose forms are generated from the schema. Any part
 * that is not listed here is changed in a builder or as text.
 *
 * @param name the row that leads to it; empty if a builder's own row does
 * @param path its path, in which {@code *} stands for any id. Whatever is inside it has a form too
 */
public record PolicySetting(String name, PolicyPath path) {
  /**
   * The keys that have no field, because a builder sets them or only old integrations need them.
   */
  static final Set<String> KEYS_WITHOUT_FIELD =
      Set.of("signs off", "newly required", "replaced by", "optional in the api");

  private static final String ANY = "*";

  private static final List<PolicySetting> ALL =
      List.of(
          of("Name of the partnership", "name"),
          of("Approvers", "changes approved by"),
          of("Next review date", "to be reviewed by"),
          of("Retention", "retention"),
          of("Reminders", "reminders"),
          of("Recurring tasks", "duties"),
          of("Events outside a review", "occasions"),
          of("Who can see a case", "access"),
          of("Who can see a paper", "papers"),
          of("Themes", "learning.themes"),
          of("Learning and surveys", "learning"),
          of("Case details", "facts"),
          of("Declarations on appointment", "appointment asks"),
          of("How days are counted", "calendar"),
          of("Local terms", "words"),
          of("Shared names", "tags"),
          of("External organisations", "outside"),
          of("Your documents", "documents"),
          of("Other rules", "rules"),
          of("Name", "reviews.*.name"),
          of("Category", "reviews.*.concept"),
          of("Who can refer", "reviews.*.referral.by"),
          of("Cases accepted", "reviews.*.for"),
          of("Deadline in your figures", "reviews.*.measured by"),
          of("Report sections", "reviews.*.report.sections"),
          of("Report sections", "reviews.*.period report.sections"),
          of("Audit questions", "reviews.*.audit.questions"),
          of("Audit questions", "reviews.*.scrutiny audit.asks"),
          of("Agenda", "bodies.*.agenda"),
          of("Recurring tasks", "bodies.*.duties"),
          of("Deputies and exclusions", "bodies.*.seats"),
          of("Rotating or conditional chair", "bodies.*.chair"),
          of("Detailed quorum", "bodies.*.quorum"),
          of("Types of business", "bodies.*.business"),
          of("Other names", "bodies.*.also called"),
          of("", "agencies.*"),
          of("", "posts.*"),
          of("", "reviews.*.tests.*"),
          of("", "reviews.*.referral.asks.*"),
          of("", "reviews.*.steps.*.asks.*"),
          of("", "reviews.*.steps.*.when"),
          of("", "reviews.*.steps.*.limits"),
          of("", "case duties.*.asks.*"),
          of("", "case duties.*.when"),
          of("", "case duties.*.limits"));

  private static PolicySetting of(String name, String path) {
    return new PolicySetting(name, PolicyPath.of(path));
  }

  /** Returns the named settings of a type of review, a panel or, for the root, the whole policy. */
  public static List<PolicySetting> in(EditablePolicy policy, PolicyPath section) {
    String owner = section.isRoot() ? "" : section.parent().child(ANY) + ".";
    return ALL.stream()
        .filter(setting -> !setting.name.isEmpty() && setting.path.text().startsWith(owner))
        .map(
            setting ->
                new PolicySetting(
                    setting.name, section.child(setting.path.text().substring(owner.length()))))
        .filter(setting -> setting.path.parent().isRoot() || policy.has(setting.path.parent()))
        .toList();
  }

  /** Returns the setting that is, or contains, the part at a path. */
  public static Optional<PolicySetting> containing(PolicyPath at) {
    return ALL.stream().filter(setting -> setting.contains(at.segments())).findFirst();
  }

  private boolean contains(List<String> segments) {
    List<String> own = path.segments();
    return own.size() <= segments.size()
        && IntStream.range(0, own.size())
            .allMatch(i -> own.get(i).equals(ANY) || own.get(i).equals(segments.get(i)));
  }
}
