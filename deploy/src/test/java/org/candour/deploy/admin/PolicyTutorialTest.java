package org.candour.deploy.admin;

import static java.nio.charset.StandardCharsets.UTF_8;
import static java.util.stream.Collectors.toMap;
import static org.assertj.core.api.Assertions.assertThat;
import static org.candour.deploy.admin.PolicyEditingFixture.ANN;
import static org.candour.deploy.fixture.Commands.done;

import java.io.ByteArrayOutputStream;
import java.io.File;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.LocalDate;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;
import org.candour.application.common.command.PolicyDraftCommand;
import org.candour.application.common.policytext.TemplateParameters;
import org.candour.application.common.request.Caller;
import org.candour.application.common.store.policy.DraftRepository;
import org.candour.application.common.store.policy.PolicyText;
import org.candour.application.policy.DraftView;
import org.candour.application.policy.PolicyImportResult;
import org.candour.config.TemplateCatalogue;
import org.candour.config.cli.PolicyCommand;
import org.candour.config.review.DraftComparison;
import org.candour.config.review.DraftQuestion;
import org.candour.config.review.DraftQuestions;
import org.candour.domain.time.LondonTime;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@DisplayName("The policy author's tutorial")
class PolicyTutorialTest {
  private static final String PROMPT = "$ java -jar candour.jar policy ";

  @TempDir Path directory;

  @Test
  void shows_what_each_command_prints() throws IOException {
    String printed = "";
    for (PolicyManual.Block block : PolicyManual.blocks(PolicyManual.TUTORIAL)) {
      if (block.language().equals("console")) {
        String[] commandAndOutput = block.text().split("\n", 2);
        printed = run(commandAndOutput[0]);
        assertThat(printed).isEqualToNormalizingNewlines(commandAndOutput[1]);
      } else {
        Path file = directory.resolve(block.file());
        Files.writeString(file, block.applyTo(Files.exists(file) ? Files.readString(file) : ""));
      }
    }
    assertThat(printed).matches("(\\d+) of \\1 examples pass\\.\\R");
  }

  private String run(String command) {
    assertThat(command).startsWith(PROMPT);
    String prefix = directory + File.separator;
    List<String> arguments =
        Stream.of(command.substring(PROMPT.length()).split(" "))
            .map(word -> word.endsWith(".yaml") ? prefix + word : word)
            .toList();
    ByteArrayOutputStream output = new ByteArrayOutputStream();
    PolicyCommand.run(arguments, Map.of(), new PrintStream(output, true, UTF_8));
    return output.toString(UTF_8).replace(prefix, "");
  }

  @Test
  @Tag("database")
  @Tag("long")
  void ends_with_files_that_a_new_partnership_can_try_and_put_into_force() throws Exception {
    String framework = PolicyManual.finished(PolicyManual.FRAMEWORK);
    String examples = PolicyManual.finished(PolicyManual.EXAMPLES);
    try (InstallationFixture installation = InstallationFixture.create()) {
      PolicyEditingFixture office = PolicyEditingFixture.begun(installation, "northshire");
      LocalDate today = LondonTime.dayOf(office.now());
      addTemplateExamples(office, today);
      DraftView draft = office.begun(1);
      String template = draft.policy().text();

      draft = upload(office, draft, policy -> new PolicyText(framework, policy.examples()));
      draft = upload(office, draft, policy -> new PolicyText(policy.text(), examples));
      done(installation.sandboxes(office.now()).begin(author(office), draft.draft().id()));

      DraftQuestions questions =
          DraftQuestions.about(DraftComparison.of(template, draft.policy().text()).orElseThrow());
      assertThat(questions.all())
          .extracting(DraftQuestion::kind)
          .containsOnly(DraftQuestion.Kind.NATIONAL_RULE);

      Map<String, DraftQuestion.Answer> reasons =
          questions.all().stream()
              .collect(
                  toMap(DraftQuestion::id, question -> new DraftQuestion.Answer("", "Tutorial")));
      office.approved(save(office, draft, questions.apply(draft.policy(), reasons)), today);

      assertThat(office.inForce()).isEqualTo(2);
      assertThat(author(office).framework().reviews()).containsOnlyKeys("learning");
      assertThat(author(office).canEditPolicy()).isTrue();
    }
  }

  private static Caller author(PolicyEditingFixture office) {
    return office.caller(office.user(ANN));
  }

  private static DraftView upload(
      PolicyEditingFixture office, DraftView draft, UnaryOperator<PolicyText> withFile) {
    PolicyImportResult merged =
        office
            .casework()
            .drafts()
            .mergeImport(office.user(ANN), draft, withFile.andThen(Optional::of));
    assertThat(merged.older()).as("taken for an outdated file").isFalse();
    assertThat(merged.policy()).isEqualTo(withFile.apply(draft.policy()));
    return save(office, draft, merged.policy());
  }

  private static DraftView save(PolicyEditingFixture office, DraftView draft, PolicyText policy) {
    return office.draft(
        ANN,
        new PolicyDraftCommand.ReviseDraft(
            draft.draft().id(), draft.draft().revision(), policy.text(), policy.examples()));
  }

  /** A partnership that an operator creates has these, and the reader's file must replace them. */
  private static void addTemplateExamples(PolicyEditingFixture office, LocalDate today) {
    String examples =
        TemplateCatalogue.examples(
            "children",
            new TemplateParameters(office.partnership(), "Northshire", "england-and-wales", today));
    office
        .own()
        .store()
        .inTransaction(
            tx -> {
              tx.repository(DraftRepository.class).saveExamples(office.partnership(), 1, examples);
              return examples;
            });
  }
}
