package org.candour.config.form;

import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Stream;
import org.candour.config.form.FormField.Binding;
import org.candour.config.form.FormField.Branch;
import org.candour.config.form.FormField.Kind;
import org.candour.config.form.FormField.Widget;
import org.candour.config.schema.FrameworkSchema;
import org.candour.config.tree.PolicyNode;
import org.candour.domain.rule.Sentence;

/**
 * The form fields of a policy section, derived from the published schema alone. An if/then/else
 * chain on the presence of keys becomes a single choice of variant.
 *
 * @param ruled whether the section can carry a rule
 * @param needsRule whether a rule is required
 */
record FormFieldFactory(List<FormField> all, boolean ruled, boolean needsRule) {

  private static final int MAX_RADIOS = 8;
  private static final String RULE = "rule keys";
  private static final Map<String, FormFieldFactory> CACHE = new ConcurrentHashMap<>();

  FormFieldFactory {
    all = List.copyOf(all);
  }

  /** Returns the fields for the named schema definition, cached. */
  static FormFieldFactory of(String part) {
    return CACHE.computeIfAbsent(part, name -> new SchemaWalker().fieldsOf(name));
  }

  /** Returns the document keys that the fields can set, across all variants. */
  static Set<String> keys(List<FormField> formFields) {
    Set<String> keys = new LinkedHashSet<>();
    for (FormField field : formFields) {
      if (field.kind() == Kind.WHICH) {
        field.branches().forEach(branch -> keys.addAll(keys(branch.fields())));
      } else {
        keys.add(field.key());
      }
    }
    return keys;
  }

  private record SchemaWalker(Set<String> requiredKeys, Set<String> seen) {
    SchemaWalker() {
      this(new HashSet<>(), new HashSet<>());
    }

    FormFieldFactory fieldsOf(String part) {
      Map<String, FormField> fields = new LinkedHashMap<>();
      read(FrameworkSchema.definition(part), "", fields);
      return new FormFieldFactory(
          List.copyOf(fields.values()), seen.contains(RULE), requiredKeys.contains("rule"));
    }

    private static boolean hasField(PolicyNode property) {
      return property.has("title")
          && KeySchema.of(property).kind() != Kind.TEXT_ONLY
          && !PolicySetting.KEYS_WITHOUT_FIELD.contains(property.key());
    }

    private void read(PolicyNode schema, String prefix, Map<String, FormField> into) {
      requiredKeys.addAll(schema.texts("required"));
      for (PolicyNode property : schema.get("properties").children()) {
        if (hasField(property)) {
          into.putIfAbsent(property.key(), field(property.key(), property, prefix));
        }
      }
      Optional<String> ref = FrameworkSchema.ref(schema);
      ref.ifPresent(seen::add);
      ref.filter(name -> !name.equals(RULE))
          .ifPresent(name -> read(FrameworkSchema.definition(name), prefix, into));
      schema.items("allOf").forEach(subschema -> read(subschema, prefix, into));
      if (schema.has("if")) {
        chain(schema, prefix, into);
      }
    }

    /**
     * Converts an if/then/else. Variants that no single key distinguishes are shown together, and
     * validation reports any invalid combination.
     */
    private void chain(PolicyNode schema, String prefix, Map<String, FormField> into) {
      Optional<String> first = discriminatorKey(schema);
      if (schema.has("x-flat")) { // The schema asks for one flat list of fields.
        Set<String> before = Set.copyOf(requiredKeys);
        Stream.of("then", "else")
            .flatMap(key -> schema.findMapping(key).stream())
            .forEach(subschema -> read(subschema, prefix, into));
        into.replaceAll(
            (key, formField) -> before.contains(key) ? formField : formField.withRequired(false));
        return;
      }
      if (first.isEmpty()) {
        Set<String> before = Set.copyOf(requiredKeys);
        schema.findMapping("then").ifPresent(then -> read(then, prefix, into));

        schema.findMapping("else").ifPresent(other -> read(other, prefix, into));
        if (schema.get("if").has("properties")) {
          into.replaceAll(
              (key, formField) -> before.contains(key) ? formField : formField.withRequired(false));
        }
        return;
      }
      List<Branch> branches = new ArrayList<>();
      PolicyNode here = schema;
      while (here.has("if") && discriminatorKey(here).isPresent()) {
        String key = discriminatorKey(here).get();
        if (branches.stream().noneMatch(branch -> branch.key().equals(key))) {
          branch(key, here.findMapping("then").orElseThrow(), prefix).ifPresent(branches::add);
        }
        here = resolveRef(here.get("else"));
        if (here.has("properties") || here.has("allOf")) {
          break;
        }
      }
      branch("", here, prefix).ifPresent(branches::add);
      if (branches.size() < 2) { // With a single variant there is no choice to offer.
        branches.stream()
            .flatMap(branch -> branch.fields().stream())
            .forEach(formField -> into.putIfAbsent(formField.key(), formField));
        return;
      }
      String label = schema.findText("x-asks").orElse("What type is it?");
      String name = name(prefix, "which-" + first.get());
      boolean required =
          branches.get(branches.size() - 1).fields().stream().anyMatch(FormField::required);
      boolean primary =
          branches.stream()
              .flatMap(branch -> branch.fields().stream())
              .anyMatch(FormField::primary);
      into.put(
          name,
          FormField.oneOf(name, label, commonFirst(branches))
              .boundTo(new Binding(first.get(), Kind.WHICH, required, primary, List.of())));
    }

    private static List<FormField> keyFirst(String key, List<FormField> fields) {
      return fields.stream()
          .sorted(
              (formField, other) ->
                  Boolean.compare(other.key().equals(key), formField.key().equals(key)))
          .toList();
    }

    /** Moves the default variant to the front, because it is the most common. */
    private static List<Branch> commonFirst(List<Branch> branches) {
      List<Branch> all = new ArrayList<>(branches);
      all.add(0, all.remove(all.size() - 1));
      return all;
    }

    private PolicyNode resolveRef(PolicyNode schema) {
      return schema.keys().size() == 1 && schema.has("$ref")
          ? FrameworkSchema.definition(FrameworkSchema.ref(schema).orElseThrow())
          : schema;
    }

    private Optional<Branch> branch(String key, PolicyNode schema, String prefix) {
      Map<String, FormField> fields = new LinkedHashMap<>();
      SchemaWalker own = new SchemaWalker();
      own.read(schema, name(prefix, key.isEmpty() ? "else" : key), fields);
      seen.addAll(own.seen);
      List<FormField> all =
          fields.values().stream()
              .map(
                  formField ->
                      formField.key().equals(key) ? formField.withRequired(true) : formField)
              .toList();
      return all.stream()
          .findFirst()
          .map(
              first ->
                  new Branch(
                      key.isEmpty() ? first.key() : key, label(schema, keyFirst(key, all)), all));
    }

    /** Returns a variant's label, which the schema gives on its distinguishing key. */
    private String label(PolicyNode schema, List<FormField> fields) {
      return kind(schema, fields.get(0).key()).orElse(fields.get(0).label());
    }

    private Optional<String> kind(PolicyNode schema, String key) {
      Optional<String> own = schema.get("properties").get(key).findText("x-kind");
      if (own.isPresent()) {
        return own;
      }
      List<PolicyNode> subschemas = new ArrayList<>();
      FrameworkSchema.ref(schema).map(FrameworkSchema::definition).ifPresent(subschemas::add);
      Stream.of("then", "else", "allOf").map(schema::items).forEach(subschemas::addAll);
      return subschemas.stream().flatMap(subschema -> kind(subschema, key).stream()).findFirst();
    }

    /** Returns the single key whose presence selects the variant. */
    private static Optional<String> discriminatorKey(PolicyNode schema) {
      PolicyNode test = schema.get("if");
      List<String> required = test.texts("required");
      return required.size() == 1 && !test.has("properties")
          ? Optional.of(required.get(0))
          : Optional.empty();
    }

    private FormField field(String key, PolicyNode schema, String prefix) {
      KeySchema keySchema = KeySchema.of(schema);
      Kind kind = keySchema.kind();
      String label = schema.text("title");
      List<PolicyFormOption> keywords =
          keySchema.words().stream()
              .map(word -> new PolicyFormOption(word, Sentence.capitalise(word), ""))
              .toList();
      return FormField.of(widget(kind, keywords.size()), name(prefix, key), label, keywords)
          .withHint(hint(kind, schema))
          .boundTo(
              new Binding(
                  key,
                  kind,
                  requiredKeys.contains(key),
                  schema.has("x-first"),
                  schema.texts("x-names")));
    }

    private static Widget widget(Kind kind, int keywords) {
      return switch (kind) {
        case LINES, LABELS -> Widget.LINES;
        case YES_NO, WORD -> keywords > MAX_RADIOS ? Widget.SELECT : Widget.RADIOS;
        case WORDS, NAMES -> Widget.BOXES;
        case NAME -> Widget.SELECT;
        case DAY -> Widget.DAY;
        case AMOUNT -> Widget.AMOUNT;
        default -> Widget.TEXT;
      };
    }

    /** Returns a sample value for free-text fields. Structured inputs need none. */
    private static String hint(Kind kind, PolicyNode schema) {
      if (kind != Kind.TEXT && kind != Kind.LINES) {
        return schema.findText("x-hint").orElse("");
      }
      String example =
          schema
              .findText("x-example")
              .or(() -> schema.texts("examples").stream().findFirst())
              .orElse("");
      return example.isEmpty() || example.startsWith("{")
          ? ""
          : "For example, " + example.replaceAll("^\\[|]$", "");
    }

    private static String name(String prefix, String key) {
      String own = key.toLowerCase(Locale.ROOT).replaceAll("[^a-z0-9]+", "-");
      return prefix.isEmpty() ? own : prefix + "." + own;
    }
  }
}
