package org.candour.deploy.simulation;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Collectors;
import org.candour.application.common.command.TenantUser;
import org.candour.application.meetings.packs.PackCover;
import org.candour.application.meetings.packs.PackTarget;
import org.candour.application.meetings.packs.PackView;
import org.candour.deploy.admin.InstallationFixture;
import org.candour.document.write.pdf.GeneratedPaper;
import org.candour.domain.pathway.StepItems;
import org.candour.engine.assessment.ReviewStatus;
import org.candour.engine.assessment.StepStatus;
import org.candour.engine.family.FamilyMember;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * Compares the documents of a case with reviewed snapshots. After a deliberate change, read the
 * text in {@code target/documents} as its recipient would, and copy it over the snapshot.
 */
@Tag("simulation")
@Tag("long")
@Tag("database")
@DisplayName("The documents of a case about several people")
class SubjectDocumentsTest {
  @Test
  void describe_each_twin() throws Exception {
    compare("twins.txt", SeveralSubjects.twins(), "national-panel-outcome", "Luka Novak");
  }

  @Test
  void describe_each_resident() throws Exception {
    compare("residents.txt", SeveralSubjects.residents(), "shared-with-family", "Paul Finch");
  }

  private static void compare(
      String snapshot, SeveralSubjects people, String sentAt, String requester) throws Exception {
    try (InstallationFixture installation = InstallationFixture.create()) {
      World world = World.open(installation, people.policy(), 1).thorough();
      TenantUser manager = world.manager();
      String reference = people.refer(world);
      SeveralSubjects.playUntil(world, reference, state -> hasSentItsReport(state, sentAt));
      world.services().packs().make(manager, new PackTarget.OfReview(reference, "review-1"));
      Observations observations = new Observations(world, installation);
      Map<String, Object> documents = new TreeMap<>(observations.read(manager.person(), reference));
      documents
          .keySet()
          .removeIf(name -> !name.matches("(family letter|letter|pack review|minutes|report).*"));
      FamilyMember member =
          world.openCase(manager, reference).family().members().stream()
              .filter(person -> person.displayName().equals(requester))
              .findFirst()
              .orElseThrow();
      observations
          .redactedCopy(reference, Optional.of(member))
          .forEach(
              (name, paper) ->
                  documents.put("redacted copy for " + requester + ": " + name, paper));

      StringBuilder text = new StringBuilder();
      documents.forEach(
          (name, document) -> text.append("===== " + name + "\n" + textOf(document) + "\n\n"));
      Path actual = Files.createDirectories(Path.of("target/documents")).resolve(snapshot);
      Files.writeString(
          actual,
          text.toString().replaceAll("Zq[a-z]+", "<typed>").replaceAll("[0-9a-f]{64}", "<hash>"));
      assertThat(actual)
          .usingCharset(StandardCharsets.UTF_8)
          .hasSameTextualContentAs(
              Path.of("src/test/resources/documents", snapshot), StandardCharsets.UTF_8);
    }
  }

  /** Also waits for contact with the family, before which there are no letters. */
  private static boolean hasSentItsReport(CaseState state, String sentAt) {
    ReviewStatus review = state.assessment().reviews().get(0);
    List<StepStatus> done =
        review.steps().stream().filter(step -> step.state() == StepStatus.State.MET).toList();
    return done.stream()
            .anyMatch(step -> step.step().items().isFor(StepItems.ForEach.FAMILY_MEMBER))
        && done.stream().anyMatch(step -> sentAt.equals(step.step().id()));
  }

  private static String textOf(Object document) {
    if (document instanceof List<?> parts) {
      return parts.stream()
          .map(PackView.Part.class::cast)
          .map(part -> "## " + part.title() + "\n" + PaperText.of(part.passages()))
          .collect(Collectors.joining("\n"));
    }
    return document instanceof PackCover cover
        ? PaperText.of(cover)
        : PaperText.of((GeneratedPaper) document);
  }
}
