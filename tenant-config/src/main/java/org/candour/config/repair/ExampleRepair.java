package org.candour.config.repair;

import java.time.LocalDate;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Stream;
import org.candour.application.common.store.policy.PolicyText;
import org.candour.config.UploadContext;
import org.candour.config.edit.ExampleRemoval;
import org.candour.config.edit.YamlLayout;
import org.candour.config.example.ExampleResult;
import org.candour.config.form.ParsedDraft;
import org.candour.domain.framework.Framework;

/** Brings a draft's examples into line with its rules, without asking its author. */
public final class ExampleRepair {
  private ExampleRepair() {}

  /**
   * Records the new result of each example that fails, then removes those that cannot run. It can
   * take several seconds. A draft is returned unchanged while it has errors.
   *
   * @param since the date from which the draft is treated as in force
   */
  public static PolicyText of(PolicyText policy, LocalDate since) {
    ParsedDraft draft = ParsedDraft.of(policy.text(), UploadContext.unknown());
    if (draft.framework().isEmpty() || YamlLayout.of(policy.examples()).isEmpty()) {
      return policy;
    }
    Framework framework = DraftExampleRunner.backdated(draft.framework().get(), since);
    Function<String, ExampleProblems> run =
        examples ->
            ExampleProblems.of(
                framework, draft.examples(), new PolicyText(policy.text(), examples));
    ExampleProblems problems = run.apply(policy.examples());
    // Removing first would also lose every example that continues from one with a new result.
    String updated = new ExampleFixer(framework, policy.examples()).accept(problems.failing());
    ExampleProblems left = updated.equals(policy.examples()) ? problems : run.apply(updated);
    return new PolicyText(policy.text(), without(left, updated).orElse(updated));
  }

  /** An example that was not started in time may be sound, so it stays. */
  private static Optional<String> without(ExampleProblems problems, String examples) {
    List<String> paths =
        Stream.concat(
                problems.frameworkErrors().stream().map(error -> error.location().path()),
                problems.failing().stream()
                    .filter(ExampleResult::wasRun)
                    .map(result -> result.location().path()))
            .toList();
    return ExampleRemoval.of(examples, paths)
        .filter(removal -> removal.count() > 0)
        .map(ExampleRemoval::text);
  }
}
