package org.candour.application.cases.family;

import java.time.LocalDate;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import org.candour.application.cases.CaseView;
import org.candour.document.drawing.Drawing;
import org.candour.domain.rule.Sentence;
import org.candour.domain.time.LondonTime;
import org.candour.engine.family.Family;
import org.candour.engine.family.FamilyMember;
import org.candour.engine.family.Kinship;

/**
 * A family's genogram.
 *
 * @param drawing the picture with its key, as SVG or PNG
 * @param omissions the people and relationships that the picture does not show
 */
public record Genogram(Drawing drawing, List<Omission> omissions) {
  /** A person, or one of their relationships, that could not be drawn. */
  public record Omission(FamilyMember member, String reason) {}

  /** Draws the family that a user can see, or returns empty if no relative is recorded. */
  public static Optional<Genogram> of(CaseView view) {
    return view.family().relatives().isEmpty()
        ? Optional.empty()
        : Optional.of(of(view.family(), LondonTime.dayOf(view.assessment().about())));
  }

  /** Draws a family with their ages on a day. */
  public static Genogram of(Family family, LocalDate today) {
    Kinship kinship = new Kinship(family);
    FamilyTree tree = new FamilyTree(kinship);
    List<Omission> omissions = new ArrayList<>();
    for (FamilyMember relative : family.relatives()) {
      if (!tree.includes(relative.id())) {
        String otherwise =
            relative.links().isEmpty()
                ? "No relationship is recorded."
                : "They are not connected to anyone in the genogram.";
        omissions.add(new Omission(relative, kinship.unresolved(relative.id()).orElse(otherwise)));
      }
    }
    for (Kinship.Tie tie : tree.setAside()) {
      String other = family.member(tie.to()).map(FamilyMember::displayName).orElse("");
      family
          .member(tie.from())
          .ifPresent(
              member ->
                  omissions.add(
                      new Omission(
                          member,
                          "Their relationship to "
                              + other
                              + " is not drawn because it crosses generations.")));
    }
    String description =
        family.relatives().stream()
            .filter(relative -> tree.includes(relative.id()))
            .map(family::nameWithRelationship)
            .collect(
                Collectors.joining(
                    ", ",
                    "Genogram of "
                        + Sentence.and(
                            family.subjects().stream()
                                .map(subject -> subject.name().orElse("the subject"))
                                .toList())
                        + ": ",
                    "."));
    return new Genogram(new GenogramPainter(family, tree, today).paint(description), omissions);
  }
}
