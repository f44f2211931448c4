package org.candour.config.command;

import java.io.PrintStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import org.candour.casework.store.policy.ChangedSentence;
import org.candour.config.FrameworkReader;
import org.candour.config.Posted;
import org.candour.config.ReadFramework;
import org.candour.config.calendar.BankHolidays;
import org.candour.config.defect.Defect;
import org.candour.config.defect.Defects;
import org.candour.config.example.Examples;
import org.candour.config.example.Result;
import org.candour.config.form.ReadDraft;
import org.candour.config.published.DraftPolicies;
import org.candour.config.saved.SavedText;
import org.candour.framework.Framework;

/**
 * The subcommands that need no server. Errors are printed in compiler style, as {@code
 * file:line:column}.
 */
record PolicyFiles(PrintStream to) {
  /** The default examples file, in the same directory as the policy. */
  private static final String BESIDE = "examples.yaml";

  int check(Given given) {
    Optional<Sound> sound = sound(given.file(0), given.examples());
    sound.ifPresent(its -> to.println("Nothing is wrong with " + given.file(0) + "."));
    return sound.isPresent() ? PolicyCommand.FINE : PolicyCommand.AGAINST;
  }

  int examples(Given given) {
    Path file = given.file(0);
    Path beside = file.resolveSibling(BESIDE);
    Optional<Path> examples =
        given.examples().or(() -> Optional.of(beside).filter(Files::isRegularFile));
    Optional<Sound> sound = sound(file, examples);
    if (sound.isEmpty()) {
      return PolicyCommand.AGAINST;
    }
    Framework framework = sound.get().framework();
    List<Result> all =
        sound.get().examples().run(framework, BankHolidays.of(framework.bankHolidays()));
    if (all.isEmpty()) {
      to.println(
          "There are no examples, neither below “examples” in "
              + file
              + " nor in "
              + examples.orElse(beside)
              + ". Write some there, or name another file with --examples.");
      return PolicyCommand.UNDONE;
    }
    List<Result> failing = all.stream().filter(result -> !result.holds()).toList();
    failing.forEach(result -> to.println(result.words()));
    to.println(all.size() - failing.size() + " of " + all.size() + " examples hold.");
    return failing.isEmpty() ? PolicyCommand.FINE : PolicyCommand.AGAINST;
  }

  int compare(Given given) {
    Path was = given.file(0);
    Path is = given.file(1);
    boolean wasSound = withoutDefects(was).isPresent();
    boolean sound = withoutDefects(is).isPresent() && wasSound;
    Optional<String> before = said(was);
    Optional<String> now = said(is);
    if (before.isEmpty() || now.isEmpty()) {
      to.println("They can be compared once this is mended.");
      return PolicyCommand.AGAINST;
    }
    if (!sound) {
      to.println("Mend this first. Until then, what they say is told as far as it can be read:");
    }
    tell(DraftPolicies.between(before.get(), now.get()));
    return sound ? PolicyCommand.FINE : PolicyCommand.AGAINST;
  }

  /** Reads a policy's text; empty if it cannot be rendered as sentences. */
  private static Optional<String> said(Path file) {
    return SavedText.letters(Given.bytes(file), new Defects())
        .filter(text -> ReadDraft.policy(text, Posted.unknown()).isPresent());
  }

  private void tell(List<ChangedSentence> changes) {
    String chapter = "";
    for (ChangedSentence one : changes) {
      if (!one.chapter().equals(chapter)) {
        chapter = one.chapter();
        to.println(chapter);
      }
      said("-", one.was());
      said("+", one.is());
    }
    if (changes.isEmpty()) {
      to.println("They say the same.");
    }
  }

  private void said(String sign, String sentence) {
    if (!sentence.isEmpty()) {
      to.println("  " + sign + " " + sentence);
    }
  }

  /**
   * Loads the policy. If it or its examples have validation errors, prints them and returns empty.
   */
  Optional<Framework> withoutDefects(Path file, Optional<Path> examples) {
    Optional<Framework> sound = withoutDefects(file);
    if (sound.isEmpty() || examples.isEmpty()) {
      return sound;
    }
    ReadFramework beside = new FrameworkReader().examples(sound.get(), Given.bytes(examples.get()));
    beside.defects().forEach(defect -> tell(examples.get(), "", defect));
    return beside.framework();
  }

  private Optional<Framework> withoutDefects(Path file) {
    ReadFramework read = new FrameworkReader().read(Given.bytes(file));
    read.defects().forEach(defect -> tell(file, "", defect));
    return read.framework();
  }

  /** A valid policy with all its examples. */
  private record Sound(Framework framework, Examples examples) {}

  /** Loads the policy and its examples, printing errors and warnings. Empty if there are errors. */
  private Optional<Sound> sound(Path file, Optional<Path> examples) {
    ReadFramework read = new FrameworkReader().read(Given.bytes(file));
    tell(file, read);
    if (read.framework().isEmpty()) {
      return Optional.empty();
    }
    Framework framework = read.framework().get();
    if (examples.isEmpty()) {
      return Optional.of(new Sound(framework, read.examples()));
    }
    ReadFramework beside = new FrameworkReader().examples(framework, Given.bytes(examples.get()));
    tell(examples.get(), beside);
    return beside
        .framework()
        .map(its -> new Sound(framework, read.examples().and(beside.examples())));
  }

  private void tell(Path file, ReadFramework read) {
    read.defects().forEach(defect -> tell(file, "", defect));
    read.warnings().forEach(defect -> tell(file, "to be looked at: ", defect));
  }

  private void tell(Path file, String kind, Defect defect) {
    to.println(
        file
            + ":"
            + defect.place().line()
            + ":"
            + defect.place().column()
            + ": "
            + kind
            + defect.says()
            + " "
            + defect.mend());
  }
}
