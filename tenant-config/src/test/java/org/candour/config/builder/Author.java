package org.candour.config.builder;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.LocalDate;
import java.util.List;
import java.util.stream.Stream;
import org.candour.application.common.store.policy.PolicyText;
import org.candour.config.PolicyFixtures;
import org.candour.config.UploadContext;
import org.candour.config.edit.YamlEdit;
import org.candour.config.edit.YamlEdits;
import org.candour.config.form.EditablePolicy;
import org.candour.config.form.FormField;
import org.candour.config.form.ParsedDraft;
import org.candour.config.form.ReviewCopy;
import org.candour.config.tree.PolicyPath;
import org.candour.domain.framework.Framework;
import org.candour.domain.pathway.ReviewType;

/** Test fixture: a user who edits a policy through the builder forms. */
public final class Author {
  public static final String STEPS = "reviews.rapid-review.steps";

  private EditablePolicy policy;

  public Author(String resource) {
    this(textOf(resource));
  }

  private Author(PolicyText text) {
    policy = EditablePolicy.of(text.text()).orElseThrow();
  }

  private static PolicyText textOf(String resource) {
    String id = resource.substring(resource.indexOf('/') + 1);
    return resource.startsWith("templates/")
        ? PolicyFixtures.template(id)
        : PolicyFixtures.bundled(id);
  }

  /** Returns the four bundled frameworks and both templates. */
  public static Stream<String> policies() {
    return Stream.of(
        "frameworks/mk-together",
        "frameworks/kent",
        "frameworks/dudley",
        "frameworks/stockport",
        "templates/children",
        "templates/children-and-adults");
  }

  public static Author ofTemplate() {
    return new Author(PolicyFixtures.small());
  }

  /** Changes the text directly, to stand for a policy that was stored earlier. */
  public Author with(String path, Object value) {
    return withText(YamlEdits.set(policy.yaml(), PolicyPath.of(path), value));
  }

  public Author without(String path) {
    return withText(new YamlEdit.Remove(path).applyTo(policy.yaml()));
  }

  public Author withBlankReview(String name) {
    return withText(
        ReviewCopy.blank(policy, name, "learning review", LocalDate.of(2026, 6, 1)).text());
  }

  Author withText(String text) {
    policy = EditablePolicy.of(text).orElseThrow();
    return this;
  }

  public EditablePolicy policy() {
    return policy;
  }

  public Framework framework() {
    ParsedDraft read = ParsedDraft.of(policy.yaml(), UploadContext.unknown());
    assertThat(read.frameworkErrors()).isEmpty();
    return read.framework().orElseThrow();
  }

  public ReviewType review() {
    return framework().pathway("rapid-review").orElseThrow();
  }

  /**
   * Submits a form as it opened, with some fields changed. Each is written as {@code name: a|b}.
   */
  BuilderForm.Result submit(String path, String... fields) {
    return submit(policy, path, typed(fields));
  }

  static FormValues typed(String... fields) {
    FormValues typed = new FormValues();
    for (String field : fields) {
      String[] parts = field.split(": ", 2);
      typed.putAll(parts[0], List.of(parts[1].split("\\|", -1)));
    }
    return typed;
  }

  static BuilderForm.Result submit(EditablePolicy policy, String path, FormValues typed) {
    BuilderForm form = BuilderForm.at(policy, path, typed).orElseThrow();
    FormValues opened = form.values();
    // A browser sends only the controls that are on the page.
    List<String> shown = fields(form, opened).flatMap(Author::names).toList();
    return form.submit(
        name ->
            typed.asMap().getOrDefault(name, shown.contains(name) ? opened.all(name) : List.of()));
  }

  static Stream<FormField> fields(BuilderForm form, FormValues values) {
    return form.inputs(values).stream()
        .flatMap(
            group ->
                Stream.concat(
                    group.rows().stream().flatMap(row -> row.inputs().stream()),
                    group.inputs().stream()));
  }

  private static Stream<String> names(FormField field) {
    return Stream.concat(
        Stream.of(field.name(), field.name() + ".unit"),
        field.branches().stream()
            .flatMap(branch -> branch.fields().stream())
            .flatMap(Author::names));
  }

  /** Saves a form, and returns the id of what it added or changed. */
  public String save(String path, String... fields) {
    BuilderForm.Result result = submit(path, fields);
    assertThat(result.errors()).isEmpty();
    withText(result.text());
    return PolicyPath.of(result.path()).key();
  }

  List<String> errors(String path, String... fields) {
    return submit(path, fields).errors().stream()
        .map(error -> error.name() + ": " + error.message())
        .toList();
  }

  String value(String path) {
    return policy.layout().value(path).map(Object::toString).orElse("");
  }
}
