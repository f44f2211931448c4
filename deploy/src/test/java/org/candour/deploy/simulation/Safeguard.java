package org.candour.deploy.simulation;

import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.candour.deploy.simulation.RelatedCases.Reader;
import org.candour.deploy.simulation.RelatedCases.Secret;
import org.candour.deploy.simulation.RelatedCases.Sighting;
import org.candour.domain.journal.ProtectionEvent.Ground;

/** Each protection that a person can set, with what it hides and where it is copied. */
enum Safeguard {
  DO_NOT_CONTACT(Secret.ADDRESS, Ground.SAME_PERSON, Ground.SAME_HOUSE),
  SAFETY_WARNING(Secret.ADDRESS, Ground.SAME_PERSON, Ground.SAME_HOUSE),
  HIDDEN_ADDRESS(Secret.ADDRESS, Ground.SAME_PERSON, Ground.SAME_HOUSE),
  RESTRICTED_ANSWER(Secret.ANSWER, Ground.SAME_PERSON, Ground.LINK),
  RESTRICTED_FILE(Secret.FILE, Ground.SAME_PERSON, Ground.LINK),
  CONFLICT(Secret.CHILD, Ground.SAME_PERSON);

  /** One protection, and how the second case is related to the one in which it is set. */
  record Trial(Safeguard safeguard, Ground ground) {
    @Override
    public String toString() {
      return safeguard + ", " + ground;
    }
  }

  /** The documents and lists that go beyond a case's readers, whoever fetches them. */
  private static final Pattern PASSED_ON =
      Pattern.compile("export|return |chronology|report |redacted copy|action list|emails|letter ");

  private static final Pattern NAMED =
      Pattern.compile(System.getProperty("candour.protections", ""));

  final Secret secret;
  private final Ground nearest;
  private final Ground furthest;

  Safeguard(Secret secret, Ground ground) {
    this(secret, ground, ground);
  }

  Safeguard(Secret secret, Ground nearest, Ground furthest) {
    this.secret = secret;
    this.nearest = nearest;
    this.furthest = furthest;
  }

  /** Whether this protection lets the reader find its secret there. */
  boolean permits(Sighting sighting) {
    Reader reader = sighting.reader();
    boolean passedOn = PASSED_ON.matcher(sighting.place()).lookingAt();
    return switch (secret) {
      case ADDRESS -> reader != Reader.AGENCY && !passedOn && !sighting.place().startsWith("pack");
      case ANSWER, FILE -> reader != Reader.AGENCY && reader != Reader.GUEST && !passedOn;
      case CHILD -> reader != Reader.COLLEAGUE;
    };
  }

  /** Returns the readers from whom it hides most. Reading is slow, so most tests use only these. */
  List<Reader> outsiders() {
    return this == CONFLICT ? List.of(Reader.COLLEAGUE) : List.of(Reader.GUEST, Reader.AGENCY);
  }

  /** Returns each protection with each ground on which it is copied. */
  static List<Trial> trials() {
    return Stream.of(values())
        .flatMap(
            each ->
                Stream.of(each.nearest, each.furthest)
                    .distinct()
                    .map(ground -> new Trial(each, ground)))
        .filter(trial -> NAMED.matcher(trial.toString()).find())
        .toList();
  }
}
