package org.candour.application.cases.family;

import java.time.LocalDate;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import org.candour.application.cases.CaseView;
import org.candour.document.write.drawing.Drawing;
import org.candour.domain.rule.Sentence;
import org.candour.domain.time.LondonTime;
import org.candour.engine.family.Family;
import org.candour.engine.family.FamilyMember;
import org.candour.engine.family.Kinship;
import org.candour.engine.family.Relationship;

/**
 * The genogram of a case: every subject, with their own relatives.
 *
 * @param drawing the picture with its key, as SVG or PNG
 * @param omissions the people and relationships that the picture does not show
 */
public record Genogram(Drawing drawing, List<Omission> omissions) {
  /** A person, or one of their relationships, that could not be drawn. */
  public record Omission(FamilyMember member, String reason) {}

  /** Draws the family that a user can see, or returns empty if only one person is recorded. */
  public static Optional<Genogram> of(CaseView view) {
    return view.family().members().size() < 2
        ? Optional.empty()
        : Optional.of(of(view.family(), LondonTime.dayOf(view.assessment().about())));
  }

  /** Draws a family with their ages on a day. */
  public static Genogram of(Family family, LocalDate today) {
    Kinship kinship = new Kinship(family);
    GenogramPeople people = new GenogramPeople(family);
    List<FamilyTree> trees = people.trees(kinship);
    List<Omission> omissions = new ArrayList<>();
    for (FamilyMember relative : people.others()) {
      if (trees.stream().noneMatch(tree -> tree.includes(relative.id()))) {
        String otherwise =
            relative.links().isEmpty()
                ? "No relationship is recorded."
                : "They are not connected to anyone in the genogram.";
        omissions.add(new Omission(relative, kinship.unresolved(relative.id()).orElse(otherwise)));
      }
    }
    for (FamilyTree tree : trees) {
      // Separate frames would otherwise suggest that cousins, for example, are unrelated.
      for (FamilyMember member : people.in(tree)) {
        if (member.links().stream()
            .anyMatch(
                link ->
                    link.relationship() != Relationship.UNRELATED
                        && people.isReviewed(link.to())
                        && !tree.includes(link.to()))) {
          omissions.add(
              new Omission(
                  member,
                  "Their relationship to a subject in another frame is not drawn. "
                      + kinship.unresolved(member.id()).orElse("")));
        }
      }
    }
    for (Kinship.Tie tie : trees.stream().flatMap(tree -> tree.setAside().stream()).toList()) {
      String other = people.member(tie.to()).map(FamilyMember::displayName).orElse("");
      people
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
    Set<GenogramSymbols.Symbol> key = EnumSet.noneOf(GenogramSymbols.Symbol.class);
    List<Drawing> families = new ArrayList<>();
    for (FamilyTree tree : trees) {
      families.add(new GenogramPainter(people, tree, today).paint(describe(people, tree), key));
    }
    return new Genogram(GenogramSheet.of(families, key), omissions);
  }

  private static String describe(GenogramPeople people, FamilyTree tree) {
    List<String> subjects =
        people.subjectsIn(tree).stream()
            .map(subject -> subject.name().orElse("the subject"))
            .toList();
    String relatives =
        people.others().stream()
            .filter(relative -> tree.includes(relative.id()))
            .map(relative -> people.nameWithRole(relative, tree))
            .collect(Collectors.joining(", "));
    return "Genogram of "
        + Sentence.and(subjects)
        + (relatives.isEmpty() ? "" : ": ")
        + relatives
        + ".";
  }
}
