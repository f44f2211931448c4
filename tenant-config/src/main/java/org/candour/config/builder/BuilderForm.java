package org.candour.config.builder;

import java.nio.charset.StandardCharsets;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.candour.config.FrameworkReader;
import org.candour.config.builder.Input.Widget;
import org.candour.config.error.FrameworkError;
import org.candour.config.form.EditablePolicy;
import org.candour.config.form.FormErrorFormatter;
import org.candour.config.form.PolicyFieldError;
import org.candour.config.form.PolicyFormOption;
import org.candour.config.form.PolicyFormSubmission;
import org.candour.domain.rule.Sentence;

/** A one-page form that adds or changes a whole step, panel, set of questions or similar. */
public abstract class BuilderForm {
  /** The button that shows the form again with more empty rows. */
  public static final String MORE = "more";

  /** The button that adopts a panel's recommended quorum. */
  public static final String ADOPT = "adopt";

  /** The buttons that save the form and move one of its rows. */
  public static final String MOVE_UP = "up";

  public static final String MOVE_DOWN = "down";

  private static final Pattern STEP =
      Pattern.compile("(reviews\\.[^.]+\\.steps|case duties)(?:\\.([^.]+))?");
  private static final Pattern QUESTIONS =
      Pattern.compile("(reviews\\.[^.]+\\.(?:referral|steps\\.[^.]+)|case duties\\.[^.]+)\\.asks");
  private static final Pattern TOP_LEVEL = Pattern.compile("(bodies|ladders)(?:\\.([^.]+))?");

  final EditablePolicy policy;

  /** The policy as the form first showed it. */
  final Node root;

  /**
   * The outcome of a submission.
   *
   * @param text the changed policy; unchanged if there are errors
   * @param path the document path of what was added or changed
   */
  public record Result(List<PolicyFieldError> errors, String text, String path) {}

  BuilderForm(EditablePolicy policy) {
    this.policy = policy;
    this.root = Node.copyOf(policy.lexicon().root());
  }

  /**
   * Returns the form for a document path; empty if it has none. The path of a collection gives the
   * form that adds to it.
   */
  public static Optional<BuilderForm> at(EditablePolicy policy, String path) {
    Predicate<String> exists = at -> !policy.keys(at).isEmpty();
    String parent = EditablePolicy.parentPath(path);
    Matcher step = STEP.matcher(path);
    Matcher topLevel = TOP_LEVEL.matcher(path);
    if (step.matches() && (step.group(2) == null ? exists.test(parent) : exists.test(path))) {
      return Optional.of(
          new PathwayStepForm(policy, step.group(1), Objects.toString(step.group(2), "")));
    } else if (QUESTIONS.matcher(path).matches() && exists.test(parent)) {
      return Optional.of(new QuestionsForm(policy, parent));
    } else if (path.matches("reviews\\.[^.]+\\.tests") && exists.test(parent)) {
      return Optional.of(new CriterionForm(policy, parent));
    } else if (topLevel.matches() && (topLevel.group(2) == null || exists.test(path))) {
      String id = Objects.toString(topLevel.group(2), "");
      return Optional.of(
          path.startsWith("bodies") ? new PanelForm(policy, id) : new EscalationForm(policy, id));
    }
    return Optional.empty();
  }

  public abstract String title();

  abstract void fill(FormValues values);

  abstract List<InputGroup> groups(Entries entries);

  /** Changes the document, or records errors in the entries. Returns the path of what changed. */
  abstract String apply(Entries entries, PolicyDocument document);

  /** Returns the values with which the form opens. */
  public final FormValues values() {
    FormValues values = new FormValues();
    new SourceInputs(policy).fill(values);
    fill(values);
    return values;
  }

  /** Returns the form's controls. The number of rows depends on what has been entered. */
  public final List<InputGroup> inputs(PolicyFormSubmission submission) {
    return groups(new Entries(submission, values()));
  }

  /** Applies a submission, unless it is incomplete or would add an error to the policy. */
  public final Result submit(PolicyFormSubmission submission) {
    Entries entries = new Entries(submission, values());
    for (InputGroup group : groups(entries)) {
      group.rows().forEach(row -> rejectUnknownOptions(row.inputs(), entries));
      rejectUnknownOptions(group.inputs(), entries);
    }
    PolicyDocument document = new PolicyDocument(policy);
    String path = entries.errors().isEmpty() ? apply(entries, document) : "";
    if (!entries.errors().isEmpty()) {
      return new Result(entries.errors(), policy.yaml(), path);
    }
    String text;
    try {
      text = document.text();
    } catch (IllegalArgumentException notEditable) {
      return new Result(
          List.of(
              new PolicyFieldError(
                  "", "This change cannot be made with this form. Edit the policy as text.")),
          policy.yaml(),
          path);
    }
    List<PolicyFieldError> errors = text.equals(policy.yaml()) ? List.of() : newErrors(text, path);
    return new Result(errors, errors.isEmpty() ? text : policy.yaml(), path);
  }

  private static void rejectUnknownOptions(List<Input> inputs, Entries entries) {
    for (Input input : inputs) {
      Set<String> offered = new HashSet<>(entries.initial().all(input.name()));
      input.options().forEach(option -> offered.add(option.value()));
      for (Input.Choice choice : input.choices()) {
        offered.add(choice.value());
        rejectUnknownOptions(choice.inputs(), entries);
      }
      boolean closed =
          Set.of(Widget.SELECT, Widget.RADIOS, Widget.BOXES, Widget.CHOICE)
              .contains(input.widget());
      if (closed && !offered.containsAll(entries.all(input.name()))) {
        entries.reject(input.name(), "Select one of the options for “" + input.label() + "”");
      }
    }
  }

  /**
   * Returns the errors that the new text introduces. Fixing one error can reveal others, so in a
   * draft that already has errors only those in the edited section count.
   */
  private List<PolicyFieldError> newErrors(String text, String path) {
    List<FrameworkError> now = errorsIn(text);
    if (now.isEmpty()) {
      return List.of();
    }
    List<FrameworkError> before = errorsIn(policy.yaml());
    FormErrorFormatter formatter = FormErrorFormatter.of(text, policy.yaml());
    EditablePolicy changed = EditablePolicy.of(text).orElse(policy);
    return now.stream()
        .filter(error -> before.isEmpty() || (error.location().path() + ".").startsWith(path + "."))
        .filter(
            error ->
                before.stream()
                    .noneMatch(
                        old ->
                            old.kind() == error.kind()
                                && old.arguments().equals(error.arguments())))
        .map(
            error ->
                Sentence.withFullStop(changed.breadcrumb(error.location().path()))
                    + " "
                    + formatter.line(error))
        .distinct()
        .map(message -> new PolicyFieldError("", message.strip()))
        .toList();
  }

  private static List<FrameworkError> errorsIn(String text) {
    return new FrameworkReader().read(text.getBytes(StandardCharsets.UTF_8)).frameworkErrors();
  }

  /** Returns the items of these kinds that a section at a path can refer to. */
  final List<PolicyFormOption> options(String path, String... kinds) {
    return policy.lexicon().options(List.of(kinds), path, Map.of());
  }

  static String label(List<PolicyFormOption> options, String value) {
    return options.stream()
        .filter(option -> option.value().equals(value))
        .map(PolicyFormOption::label)
        .findFirst()
        .orElse(value);
  }
}
