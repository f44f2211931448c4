package org.candour.config.builder;

import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.stream.Stream;
import org.candour.config.UploadContext;
import org.candour.config.form.EditablePolicy;
import org.candour.config.form.FormField;
import org.candour.config.form.NewSourceDocument;
import org.candour.config.form.ParsedDraft;
import org.candour.config.form.PolicySectionRemoval;
import org.candour.config.pathway.PathwayGraph;
import org.candour.config.pathway.StepType;
import org.candour.config.tree.PolicyPath;
import org.candour.domain.pathway.PathwayLayout;
import org.candour.domain.pathway.ReviewType;

/** Test fixture: makes random edits to a review type, choosing among what its forms offer. */
final class RandomEditor {
  /** What an author sets out to do. */
  enum Kind {
    DECISION,
    TASK,
    APPROVAL,
    DEADLINE,
    ASK_AGENCIES,
    ANY_TYPE,
    MOVE,
    REMOVE
  }

  /**
   * An edit that the editor accepted.
   *
   * @param step the id of the step that was added, changed or removed
   * @param typed the fields that were not left as the form opened
   */
  record Edit(Kind kind, String step, Map<String, List<String>> typed, EditablePolicy result) {
    @Override
    public String toString() {
      return kind + " " + step + " " + typed;
    }
  }

  private final Random random;
  private final EditablePolicy policy;
  private final ReviewType review;
  private final Map<String, List<String>> typed = new LinkedHashMap<>();

  RandomEditor(Random random, EditablePolicy policy, ReviewType review) {
    this.random = random;
    this.policy = policy;
    this.review = review;
  }

  /** Tries one edit; empty if the editor objects to it. */
  Optional<Edit> edit(Kind kind, String name) {
    String steps = PathwayGraph.stepsPath(review);
    String step = any(review.steps()).id();
    String at = steps + "." + step;
    if (kind == Kind.REMOVE) {
      PolicySectionRemoval removal =
          PolicySectionRemoval.of(StepBypass.of(policy, at).policy(), at);
      return ParsedDraft.of(removal.text(), UploadContext.unknown()).frameworkErrors().isEmpty()
          ? saved(kind, step, removal.text())
          : Optional.empty();
    }
    boolean adding = kind != Kind.DEADLINE && kind != Kind.MOVE;
    if (adding) {
      choose(kind);
    }
    BuilderForm form =
        BuilderForm.at(policy, adding ? steps : at, field -> typed.getOrDefault(field, List.of()))
            .orElseThrow();
    Map<String, FormField> fields = new HashMap<>();
    form.inputs(form.values())
        .forEach(group -> group.inputs().forEach(field -> fields.put(field.name(), field)));
    switch (kind) {
      case DEADLINE -> deadline(fields, name);
      case MOVE -> fill(fields.get(PathwayStepForm.AFTER), name);
      default -> add(name, fields, form.values());
    }
    FormValues defaults = form.values();
    BuilderForm.Result result =
        form.submit(field -> typed.getOrDefault(field, defaults.all(field)));
    return result.errors().isEmpty()
        ? saved(kind, PolicyPath.of(result.path()).key(), result.text())
        : Optional.empty();
  }

  private Optional<Edit> saved(Kind kind, String step, String text) {
    return EditablePolicy.of(text)
        .filter(result -> !text.equals(policy.yaml()))
        .map(result -> new Edit(kind, step, typed, result));
  }

  private void choose(Kind kind) {
    PathwayLayout.Position plus = any(positions(PathwayLayout.of(review).main()).toList());
    typed.put(StepPlace.FOLLOWS, PathwayGraph.linkCodes(plus.after()));
    typed.put(StepPlace.PRECEDES, plus.before());
    StepType type =
        kind == Kind.ANY_TYPE ? any(List.of(StepType.values())) : StepType.valueOf(kind.name());
    type(StepPlace.TYPE, type.name());
  }

  private void add(String name, Map<String, FormField> fields, FormValues opened) {
    // The form leaves statutory steps for the author to tick.
    typed.put(
        PathwayStepForm.BEFORE,
        random.nextBoolean() ? typed.get(StepPlace.PRECEDES) : opened.all(PathwayStepForm.BEFORE));
    type("name", name);
    if (opened.text("who").isEmpty()) {
      type("who", businessUnit());
    }
    if (fields.containsKey("on")) {
      type("on", opened.text("on"));
    }
    if (random.nextBoolean()) {
      deadline(fields, name);
    }
  }

  private void deadline(Map<String, FormField> fields, String name) {
    if (random.nextBoolean()) {
      type("extended-by", businessUnit());
    }
    FormField choice = fields.get("deadline");
    FormField.Branch branch =
        any(
            choice.branches().stream()
                .filter(other -> !other.fields().isEmpty() || other.key().equals("within"))
                .toList());
    type(choice.name(), branch.key());
    type(NewSourceDocument.NAME, "Source of " + name);
    branch.fields().forEach(field -> fill(field, name));
    if (branch.fields().isEmpty()) {
      Stream.of("within", "within-of").forEach(field -> fill(fields.get(field), name));
    }
  }

  private void fill(FormField field, String name) {
    if (!field.options().isEmpty()) {
      type(field.name(), any(field.options()).value());
    } else {
      type(
          field.name(),
          field.name().equals("answer-new")
              ? "Date of " + name
              : String.valueOf(31 + random.nextInt(9)));
    }
  }

  static Stream<PathwayLayout.Position> positions(PathwayLayout.Lane lane) {
    return Stream.concat(
        lane.rows().stream()
            .flatMap(
                row ->
                    row instanceof PathwayLayout.Fork fork
                        ? fork.branches().stream()
                            .filter(branch -> !branch.goesBack())
                            .flatMap(branch -> positions(branch.lane()))
                        : Stream.of(((PathwayLayout.Tier) row).above())),
        Stream.of(lane.end()));
  }

  private void type(String field, String value) {
    typed.put(field, List.of(value));
  }

  private <T> T any(List<T> choices) {
    return choices.get(random.nextInt(choices.size()));
  }

  private String businessUnit() {
    return any(policy.framework().orElseThrow().businessUnitPosts().stream().sorted().toList());
  }
}
