package org.candour.config.cli;

import java.io.PrintStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.LocalDate;
import java.util.List;
import java.util.Optional;
import org.candour.application.common.store.policy.ChangedSentence;
import org.candour.config.FrameworkReadResult;
import org.candour.config.FrameworkReader;
import org.candour.config.NewPolicyText;
import org.candour.config.UploadContext;
import org.candour.config.calendar.BankHolidays;
import org.candour.config.cleanup.PolicyFile;
import org.candour.config.error.ErrorCollector;
import org.candour.config.error.FrameworkError;
import org.candour.config.example.ExampleResult;
import org.candour.config.example.ExampleSuite;
import org.candour.config.form.ParsedDraft;
import org.candour.config.published.DraftPolicies;
import org.candour.domain.framework.Framework;
import org.candour.domain.time.LondonTime;

/**
 * The subcommands that need no server. Errors are printed in compiler style, as {@code
 * file:line:column}.
 */
record LocalPolicyCommands(PrintStream to) {
  /** The default examples file, in the same directory as the policy. */
  private static final String DEFAULT_EXAMPLES_FILE = "examples.yaml";

  int check(CliArguments given) {
    Optional<ValidPolicy> valid = loadWithExamples(given.file(0), given.examples());
    valid.ifPresent(validPolicy -> to.println("No errors in " + given.file(0) + "."));
    return valid.isPresent() ? PolicyCommand.FINE : PolicyCommand.AGAINST;
  }

  int examples(CliArguments given) {
    Path file = given.file(0);
    Path beside = file.resolveSibling(DEFAULT_EXAMPLES_FILE);
    Optional<Path> examples =
        given.examples().or(() -> Optional.of(beside).filter(Files::isRegularFile));
    Optional<ValidPolicy> valid = loadWithExamples(file, examples);
    if (valid.isEmpty()) {
      return PolicyCommand.AGAINST;
    }
    Framework framework = valid.get().framework();
    List<ExampleResult> all =
        valid.get().examples().run(framework, BankHolidays.of(framework.bankHolidays()));
    if (all.isEmpty()) {
      to.println(
          "There are no examples, neither below “examples” in "
              + file
              + " nor in "
              + examples.orElse(beside)
              + ". Write some there, or name another file with --examples.");
      return PolicyCommand.UNDONE;
    }
    List<ExampleResult> failing = all.stream().filter(result -> !result.passed()).toList();
    failing.forEach(result -> to.println(result.summary()));
    to.println(all.size() - failing.size() + " of " + all.size() + " examples pass.");
    return failing.isEmpty() ? PolicyCommand.FINE : PolicyCommand.AGAINST;
  }

  int compare(CliArguments given) {
    Path oldFile = given.file(0);
    Path newFile = given.file(1);
    boolean wasValid = loadIfValid(oldFile).isPresent();
    boolean valid = loadIfValid(newFile).isPresent() && wasValid;
    Optional<String> before = readPolicy(oldFile);
    Optional<String> now = readPolicy(newFile);
    if (before.isEmpty() || now.isEmpty()) {
      to.println("Fix these errors before comparing.");
      return PolicyCommand.AGAINST;
    }
    if (!valid) {
      to.println("Fix these errors first. The comparison below covers only what could be parsed:");
    }
    print(DraftPolicies.between(before.get(), now.get()));
    return valid ? PolicyCommand.FINE : PolicyCommand.AGAINST;
  }

  /** Reads a policy's text; empty if it is garbled or cannot be rendered as sentences. */
  private static Optional<String> readPolicy(Path file) {
    return PolicyFile.text(CliArguments.bytes(file), new ErrorCollector())
        .filter(text -> NewPolicyText.refusals(text).isEmpty())
        .filter(text -> ParsedDraft.policy(text).isPresent());
  }

  private void print(List<ChangedSentence> changes) {
    String chapter = "";
    for (ChangedSentence changedSentence : changes) {
      if (!changedSentence.chapter().equals(chapter)) {
        chapter = changedSentence.chapter();
        to.println(chapter);
      }
      printChange("-", changedSentence.was());
      printChange("+", changedSentence.is());
    }
    if (changes.isEmpty()) {
      to.println("No differences.");
    }
  }

  private void printChange(String sign, String sentence) {
    if (!sentence.isEmpty()) {
      to.println("  " + sign + " " + sentence);
    }
  }

  /**
   * Loads the policy. If it or its examples have validation errors, prints them and returns empty.
   */
  Optional<Framework> loadIfValid(Path file, Optional<Path> examples) {
    Optional<Framework> valid = loadIfValid(file);
    if (valid.isEmpty() || examples.isEmpty()) {
      return valid;
    }
    FrameworkReadResult beside =
        new FrameworkReader().examples(valid.get(), CliArguments.bytes(examples.get()));
    beside.frameworkErrors().forEach(error -> print(examples.get(), "", error));
    return beside.framework();
  }

  private Optional<Framework> loadIfValid(Path file) {
    FrameworkReadResult read = new FrameworkReader().read(CliArguments.bytes(file));
    read.frameworkErrors().forEach(error -> print(file, "", error));
    return read.framework();
  }

  /** A valid policy with all its examples. */
  private record ValidPolicy(Framework framework, ExampleSuite examples) {}

  /** Loads the policy and its examples, printing errors and warnings. Empty if there are errors. */
  private Optional<ValidPolicy> loadWithExamples(Path file, Optional<Path> examples) {
    FrameworkReadResult read =
        new FrameworkReader()
            .read(CliArguments.bytes(file), UploadContext.on(LocalDate.now(LondonTime.LONDON)));
    print(file, read);
    if (read.framework().isEmpty() || !read.draftErrors().isEmpty()) {
      return Optional.empty();
    }
    Framework framework = read.framework().get();
    if (examples.isEmpty()) {
      return Optional.of(new ValidPolicy(framework, read.examples()));
    }
    FrameworkReadResult beside =
        new FrameworkReader().examples(framework, CliArguments.bytes(examples.get()));
    print(examples.get(), beside);
    return beside
        .framework()
        .map(version -> new ValidPolicy(framework, read.examples().and(beside.examples())));
  }

  private void print(Path file, FrameworkReadResult read) {
    read.draftErrors().forEach(error -> print(file, "", error));
    read.draftWarnings().forEach(error -> print(file, "warning: ", error));
  }

  private void print(Path file, String kind, FrameworkError error) {
    to.println(
        file
            + ":"
            + error.location().line()
            + ":"
            + error.location().column()
            + ": "
            + kind
            + error.message()
            + " "
            + error.suggestedFix());
  }
}
