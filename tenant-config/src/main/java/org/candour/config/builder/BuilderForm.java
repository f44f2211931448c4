package org.candour.config.builder;

import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.candour.config.FrameworkReader;
import org.candour.config.error.FrameworkError;
import org.candour.config.form.DefaultSource;
import org.candour.config.form.DependentEdits;
import org.candour.config.form.EditablePolicy;
import org.candour.config.form.FormErrorFormatter;
import org.candour.config.form.FormField;
import org.candour.config.form.FormField.Widget;
import org.candour.config.form.PolicyFieldError;
import org.candour.config.form.PolicyFormOption;
import org.candour.config.form.PolicyFormSubmission;
import org.candour.config.form.RemovedReferences;
import org.candour.config.pathway.StepType;
import org.candour.config.tree.PolicyNode;
import org.candour.config.tree.PolicyPath;
import org.candour.domain.rule.Sentence;

/**
 * A one-page form that adds or changes a whole step, panel, set of questions or similar.
 *
 * <p>It covers the common settings, and writes only those that the user changed. A setting that it
 * cannot represent is offered as "Keep the current setting".
 */
public abstract class BuilderForm {
  /** The button that shows the form again with more empty rows. */
  public static final String MORE = "more";

  /** The button that adopts a panel's recommended quorum. */
  public static final String ADOPT = "adopt";

  /** The buttons that save the form and move one of its rows. */
  public static final String MOVE_UP = "up";

  public static final String MOVE_DOWN = "down";

  final EditablePolicy policy;

  /** The policy as the form first showed it. */
  final PolicyNode root;

  /**
   * The outcome of a submission.
   *
   * @param text the changed policy; unchanged if there are errors
   * @param path the document path of what was added or changed
   */
  public record Result(List<PolicyFieldError> errors, String text, String path) {}

  BuilderForm(EditablePolicy policy) {
    this.policy = policy;
    this.root = policy.root().copy();
  }

  /** Something that a new item will do. */
  public record Effect(String title, String text) {}

  /** Returns whether a path has a form. Building one copies the whole policy. */
  public static boolean exists(EditablePolicy policy, String at) {
    return NamesForm.edits(at) || at(policy, at).isPresent();
  }

  public static Optional<BuilderForm> at(EditablePolicy policy, String at) {
    return at(policy, at, new FormValues());
  }

  /**
   * Returns the form for a document path; empty if it has none. The path of a collection gives the
   * form that adds to it.
   *
   * @param choice the type and {@link StepPlace} of a new step; by default, a task at the start
   */
  public static Optional<BuilderForm> at(
      EditablePolicy policy, String at, PolicyFormSubmission choice) {
    PolicyPath path = PolicyPath.of(at);
    PolicyPath parent = path.parent();
    if (policy.at(parent).hasKeys()) {
      if (path.isStepList()) {
        StepType type = StepType.named(choice.text(StepPlace.TYPE)).orElse(StepType.TASK);
        return Optional.of(new PathwayStepForm(StepPlace.chosen(policy, path, choice), type, ""));
      }
      if (path.endsWith("options") && parent.isStep() && policy.at(parent).has("decision")) {
        return Optional.of(new OutcomesForm(policy, parent));
      }
      if (path.endsWith("asks") && (parent.isStep() || parent.isReviewKey("referral"))) {
        return Optional.of(new QuestionsForm(policy, parent));
      }
      if (path.isReviewKey("tests")) {
        return Optional.of(new CriterionForm(policy, parent));
      }
    }
    if (NamesForm.edits(at)) {
      return Optional.of(new NamesForm(policy, at));
    }
    if (parent.isRoot()) {
      return forMember(policy, path, "");
    }
    boolean existingMember = policy.at(parent).get(path.key()).hasKeys();
    return existingMember ? forMember(policy, parent, path.key()) : Optional.empty();
  }

  /** Returns the form for a member of a collection, or for a new one if the id is empty. */
  private static Optional<BuilderForm> forMember(
      EditablePolicy policy, PolicyPath collection, String id) {
    if (collection.isStepList()) {
      StepPlace place = StepPlace.of(policy, collection.child(id));
      return Optional.of(new PathwayStepForm(place, place.typeOf(id), id));
    }
    return switch (collection.text()) {
      case "bodies" -> Optional.of(new PanelForm(policy, id));
      case "ladders" -> Optional.of(new EscalationForm(policy, id));
      default -> Optional.empty();
    };
  }

  public abstract String title();

  /** Says where in the policy the item is; empty if its title is enough. */
  public String caption() {
    return "";
  }

  public List<Effect> effects() {
    return List.of();
  }

  abstract void fill(FormValues values);

  abstract List<InputGroup> groups(Entries entries);

  /** Changes the document, or records errors in the entries. Returns the path of what changed. */
  abstract PolicyPath apply(Entries entries, PolicyDocument document);

  /** Adds the edits that follow from those that the form made. */
  String complete(String edited, Entries entries) {
    return DependentEdits.apply(policy, edited);
  }

  /** Returns why a text that has no new errors would still not do what the form shows. */
  List<PolicyFieldError> objections(String edited) {
    return List.of();
  }

  /** Returns the values with which the form opens. */
  public final FormValues values() {
    FormValues values = new FormValues();
    DefaultSource.UNDATED.forEach(values::putAll);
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
    String path = entries.errors().isEmpty() ? apply(entries, document).text() : "";
    if (!entries.errors().isEmpty()) {
      return new Result(entries.errors(), policy.yaml(), path);
    }
    String text;
    try {
      text = RemovedReferences.apply(policy, complete(document.text(), entries));
    } catch (IllegalArgumentException notEditable) {
      return new Result(
          List.of(
              new PolicyFieldError(
                  "", "This change cannot be made with this form. Edit the policy as text.")),
          policy.yaml(),
          path);
    }
    List<PolicyFieldError> errors = text.equals(policy.yaml()) ? List.of() : newErrors(text, path);
    if (errors.isEmpty()) {
      errors = objections(text);
    }
    return new Result(errors, errors.isEmpty() ? text : policy.yaml(), path);
  }

  private static void rejectUnknownOptions(List<FormField> inputs, Entries entries) {
    for (FormField input : inputs) {
      Set<String> offered = new HashSet<>(entries.initial().all(input.name()));
      input.options().forEach(option -> offered.add(option.value()));
      for (FormField.Branch choice : input.branches()) {
        offered.add(choice.key());
        rejectUnknownOptions(choice.fields(), entries);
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
    return new FrameworkReader().read(text).frameworkErrors();
  }

  /** Returns the items of these kinds that a section at a path can refer to. */
  final List<PolicyFormOption> options(PolicyPath path, String... kinds) {
    return policy.lexicon().options(List.of(kinds), path, PolicyNode.MISSING);
  }

  static String label(List<PolicyFormOption> options, String value) {
    return options.stream()
        .filter(option -> option.value().equals(value))
        .map(PolicyFormOption::label)
        .findFirst()
        .orElse(value);
  }
}
