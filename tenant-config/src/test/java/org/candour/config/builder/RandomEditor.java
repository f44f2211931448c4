package org.candour.config.builder;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.stream.Collectors;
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
import org.candour.domain.criteria.Meaning;
import org.candour.domain.pathway.PathwayLayout;
import org.candour.domain.pathway.ReviewType;
import org.candour.domain.pathway.Step;

/** Test fixture: makes random edits to a review type, choosing among what its forms offer. */
final class RandomEditor {
  /** What an author sets out to do. */
  enum Kind {
    ADD,
    OUTCOME,
    QUESTION,
    SETTING,
    DEADLINE,
    MOVE,
    REMOVE
  }

  /**
   * An edit that the editor accepted.
   *
   * @param step the id of the step that was added, changed or removed
   * @param typed the fields that were not left as the form opened
   */
  record Edit(Kind kind, String step, FormValues typed, EditablePolicy result) {
    @Override
    public String toString() {
      return kind + " " + step + " " + typed.asMap();
    }
  }

  /** The field that names the row of the outcomes page that was filled in. No form reads it. */
  static final String ROW = "row";

  private final Random random;
  private final EditablePolicy policy;
  private final ReviewType review;
  private final String steps;
  private final String name;
  private final FormValues typed = new FormValues();

  /** Creates an editor for one edit, which gives this name to whatever it adds. */
  RandomEditor(Random random, EditablePolicy policy, String type, String name) {
    this.random = random;
    this.policy = policy;
    this.review = policy.framework().orElseThrow().pathway(type).orElseThrow();
    this.steps = PathwayGraph.stepsPath(review);
    this.name = name;
  }

  /** Returns every place that has a "+", from the top. */
  List<PathwayLayout.Position> positions() {
    return positions(PathwayLayout.of(review).main()).toList();
  }

  boolean offers(PathwayLayout.Position plus, StepType type) {
    typed.putAll(StepPlace.FOLLOWS, PathwayGraph.linkCodes(plus.after()));
    typed.putAll(StepPlace.PRECEDES, plus.before());
    type(StepPlace.TYPE, type.name());
    return StepPlace.chosen(policy, PolicyPath.of(steps), typed).whyNot(type).isEmpty();
  }

  /** Adds a step, giving only its names and an owner. A type that is offered must then save. */
  Optional<Edit> add(PathwayLayout.Position plus, StepType type) {
    if (!offers(plus, type)) {
      return Optional.empty();
    }
    giveNames();
    BuilderForm.Result result = Author.submit(policy, steps, typed);
    assertThat(result.errors()).as("%s %s", steps, typed.asMap()).isEmpty();
    return saved(Kind.ADD, PolicyPath.of(result.path()).key(), result.text());
  }

  private void giveNames() {
    FormValues opened = form(steps).values();
    typed.putAll(PathwayStepForm.BEFORE, opened.all(PathwayStepForm.BEFORE));
    type("name", name);
    if (opened.asMap().containsKey("document-name")) {
      type("document-name", name);
    }
    if (fields(steps).containsKey("on")) {
      type("on", opened.text("on"));
    }
    if (typed.text(StepPlace.TYPE).equals(StepType.OUTSIDE_APPROVAL.name())) {
      type("who", "who-new");
      type("who-new", "Reader of " + name);
    } else if (opened.text("who").isEmpty()) {
      type("who", businessUnit());
    }
  }

  /** Tries one edit; empty if the editor objects to it. */
  Optional<Edit> edit(Kind kind) {
    List<Step> suitable =
        review.steps().stream()
            .filter(step -> kind != Kind.OUTCOME || step instanceof Step.Decision)
            .toList();
    if (suitable.isEmpty()) {
      return Optional.empty();
    }
    String step = any(suitable).id();
    String at = steps + "." + step;
    String path =
        switch (kind) {
          case ADD -> steps;
          case OUTCOME -> at + ".options";
          case QUESTION -> at + ".asks";
          default -> at;
        };
    switch (kind) {
      case ADD -> {
        if (!offers(any(positions()), any(List.of(StepType.values())))) {
          return Optional.empty();
        }
        giveNames();
        // The form leaves statutory steps for the author to tick.
        typed.putAll(PathwayStepForm.BEFORE, typed.all(StepPlace.PRECEDES));
        deadline(fields(path));
      }
      case OUTCOME -> type(ROW, fillRow(path));
      case QUESTION -> fillRow(path);
      case SETTING -> fill(any(settings(path)));
      case DEADLINE -> deadline(fields(path));
      case MOVE -> fill(fields(path).get(PathwayStepForm.AFTER));
      case REMOVE -> {
        String text = PolicySectionRemoval.of(StepBypass.of(policy, at).policy(), at).text();
        return ParsedDraft.of(text, UploadContext.unknown()).frameworkErrors().isEmpty()
            ? saved(kind, step, text)
            : Optional.empty();
      }
    }
    BuilderForm.Result result = Author.submit(policy, path, typed);
    return result.errors().isEmpty()
        ? saved(kind, kind == Kind.ADD ? PolicyPath.of(result.path()).key() : step, result.text())
        : Optional.empty();
  }

  private Optional<Edit> saved(Kind kind, String step, String text) {
    return EditablePolicy.of(text)
        .filter(result -> !text.equals(policy.yaml()))
        .map(result -> new Edit(kind, step, typed, result));
  }

  private BuilderForm form(String path) {
    return BuilderForm.at(policy, path, typed).orElseThrow();
  }

  private Map<String, FormField> fields(String path) {
    BuilderForm form = form(path);
    return Author.fields(form, form.values())
        .collect(Collectors.toMap(FormField::name, field -> field, (first, second) -> first));
  }

  /** Returns the controls of a step's page that no other kind of edit uses. */
  private List<FormField> settings(String path) {
    BuilderForm form = form(path);
    return form.inputs(form.values()).stream()
        .filter(group -> !group.id().matches("deadline.*|order|source"))
        .flatMap(group -> group.inputs().stream())
        .toList();
  }

  /** Fills in or removes one row of a list, which may be a new one. Returns its key. */
  private String fillRow(String path) {
    BuilderForm form = form(path);
    FormValues more = form.values();
    more.tick(BuilderForm.MORE, true);
    List<List<FormField>> rows =
        form.inputs(more).stream()
            .flatMap(group -> group.rows().stream())
            .map(InputGroup.Row::inputs)
            .toList();
    List<FormField> row = random.nextBoolean() ? rows.get(rows.size() - 1) : any(rows);
    boolean removing = random.nextInt(4) == 0;
    row.stream().filter(field -> removing || !field.name().endsWith(".remove")).forEach(this::fill);
    String first = row.get(0).name();
    return first.substring(0, first.lastIndexOf('.'));
  }

  private void deadline(Map<String, FormField> fields) {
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
    branch.fields().forEach(this::fill);
    if (branch.fields().isEmpty()) {
      Stream.of("within", "within-of").forEach(field -> fill(fields.get(field)));
    }
  }

  private void fill(FormField field) {
    String number = String.valueOf(31 + random.nextInt(9));
    type(
        field.name(),
        switch (field.widget()) {
          case SELECT, RADIOS, BOXES -> field.options().isEmpty() ? "" : anyOption(field);
          case CHECK -> random.nextBoolean() ? FormField.YES : "";
          case AMOUNT -> number;
          case TEXT -> field.name().matches("numbered|remind.*") ? number : name;
          case LINES -> "First of " + name + "\nSecond of " + name;
          case DAY, CHOICE -> throw new AssertionError("Nothing fills in " + field.name());
        });
  }

  /** Most kinds of information suit only one type of answer. */
  private String anyOption(FormField field) {
    return field.name().endsWith(".means") && random.nextInt(4) > 0
        ? Meaning.OTHER.keyword()
        : any(field.options()).value();
  }

  private static Stream<PathwayLayout.Position> positions(PathwayLayout.Lane lane) {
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
    typed.put(field, value);
  }

  private <T> T any(List<T> choices) {
    return choices.get(random.nextInt(choices.size()));
  }

  private String businessUnit() {
    return any(policy.framework().orElseThrow().businessUnitPosts().stream().sorted().toList());
  }
}
