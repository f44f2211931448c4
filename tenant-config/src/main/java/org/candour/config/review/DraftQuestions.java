package org.candour.config.review;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.candour.application.common.store.policy.PolicyText;
import org.candour.config.form.EditablePolicy;
import org.candour.config.form.ParsedDraft;

/** The open questions about a draft, and the texts that result from answering them. */
public final class DraftQuestions {
  /** The longest reason or wording that an answer can give. */
  public static final int MAX_TEXT = 2000;

  private final List<Prompt> prompts;

  private DraftQuestions(Stream<Prompt> prompts) {
    this.prompts = prompts.toList();
  }

  public static DraftQuestions none() {
    return new DraftQuestions(Stream.empty());
  }

  /** Returns the questions about the policy itself. */
  public static DraftQuestions about(DraftComparison comparison) {
    return new DraftQuestions(PolicyPrompts.of(comparison, true).stream());
  }

  /** Returns the questions about the policy that one save has raised, and that cannot wait. */
  public static DraftQuestions raisedBy(ParsedDraft base, ParsedDraft before, ParsedDraft after) {
    List<Prompt> now = urgent(base, after);
    List<List<Object>> known =
        now.isEmpty()
            ? List.of()
            : urgent(base, before).stream().map(DraftQuestions::identity).toList();
    return new DraftQuestions(now.stream().filter(prompt -> !known.contains(identity(prompt))));
  }

  private static List<Prompt> urgent(ParsedDraft base, ParsedDraft draft) {
    return DraftComparison.of(base, draft)
        .map(comparison -> PolicyPrompts.of(comparison, false))
        .orElse(List.of());
  }

  private static List<Object> identity(Prompt prompt) {
    return List.of(
        prompt.question().id(), prompt.question().text(), prompt.question().details().size());
  }

  /**
   * Returns these questions, followed by one on the reach of each shared rule's new wording.
   *
   * @param detached the path of each section that got its own rule, by the shared rule's id
   */
  public DraftQuestions withSharedRules(EditablePolicy policy, Map<String, String> detached) {
    return new DraftQuestions(
        Stream.concat(
            prompts.stream(),
            detached.entrySet().stream()
                .flatMap(
                    rule ->
                        PolicyPrompts.shared(policy, rule.getKey(), rule.getValue()).stream())));
  }

  /** Returns these questions, followed by one for each result of the examples that has changed. */
  public DraftQuestions withExamples(DraftComparison comparison, ExampleRepair repair) {
    return new DraftQuestions(
        Stream.concat(prompts.stream(), new ExamplePrompts(comparison, repair).all().stream()));
  }

  public List<DraftQuestion> all() {
    return prompts.stream().map(Prompt::question).toList();
  }

  /** Returns what is wrong with the answers, by question id. A question can be left unanswered. */
  public Map<String, String> validate(Map<String, DraftQuestion.Answer> answers) {
    Map<String, String> errors = new LinkedHashMap<>();
    answers.forEach(
        (id, answer) -> {
          Optional<DraftQuestion> question =
              all().stream().filter(open -> open.id().equals(id)).findFirst();
          if (question.isEmpty()) {
            errors.put(id, "This is not one of the draft’s open questions");
          } else if (answer.text().length() > MAX_TEXT) {
            errors.put(id, "Use 2,000 characters or fewer");
          } else if (!answer.choice().isEmpty()
              && question.get().choices().stream()
                  .noneMatch(choice -> choice.id().equals(answer.choice()))) {
            errors.put(id, "Select one of the answers");
          }
        });
    return errors;
  }

  /** Returns whether any required question is not among those with these ids. */
  public boolean hasRequiredBeyond(Set<String> ids) {
    return all().stream().anyMatch(question -> question.required() && !ids.contains(question.id()));
  }

  /** Returns the required questions that the answers leave open. */
  public List<DraftQuestion> unanswered(Map<String, DraftQuestion.Answer> answers) {
    return all().stream()
        .filter(question -> question.required() && answerTo(question, answers).isEmpty())
        .toList();
  }

  private static Optional<DraftQuestion.Answer> answerTo(
      DraftQuestion question, Map<String, DraftQuestion.Answer> answers) {
    return Optional.ofNullable(answers.get(question.id()))
        .filter(
            answer -> !(question.choices().isEmpty() ? answer.text() : answer.choice()).isEmpty())
        .filter(answer -> !answer.choice().equals(ExamplePrompts.NO));
  }

  /** Applies valid answers to the texts that the questions were asked about. */
  public PolicyText apply(PolicyText policy, Map<String, DraftQuestion.Answer> answers) {
    String text = policy.text();
    String examples = policy.examples();
    for (Prompt prompt : prompts) {
      Optional<DraftQuestion.Answer> answer = answerTo(prompt.question(), answers);
      if (answer.isPresent() && prompt.question().kind() == DraftQuestion.Kind.EXAMPLES) {
        examples = prompt.edit().apply(examples, answer.get());
      } else if (answer.isPresent()) {
        text = prompt.edit().apply(text, answer.get());
      }
    }
    return new PolicyText(text, examples);
  }
}
