package org.candour.printing;

import java.io.IOException;
import java.io.OutputStream;
import java.util.List;
import java.util.Optional;

/**
 * Papers that are printed as one: a cover, the contents, and part after part, with a number on each
 * page.
 *
 * @param cover what stands on the first page below the title
 * @param marking the protective marking, on every page
 * @param number what stands before the number of a page, such as “Page”
 * @param front how many pages cover and contents have to take; 0: as many as they need
 */
public record Booklet(
    String title, List<Passage> cover, String marking, String number, int front, List<Part> parts) {
  public Booklet {
    cover = List.copyOf(cover);
    parts = List.copyOf(parts);
  }

  /**
   * One part. It begins on a page of its own.
   *
   * @param group what it stands under in the contents; empty: nothing
   * @param from whose it is, and of when
   * @param pages how many it has to take, so that the numbers after it stay; 0: as many as it needs
   */
  public record Part(String group, String title, String from, Body body, int pages) {}

  /** What a part holds. */
  public sealed interface Body {
    /** Text of the service's own. */
    record Written(List<Passage> passages) implements Body {
      public Written {
        passages = List.copyOf(passages);
      }
    }

    /** A file as it was attached. */
    record Attached(String type, long length, Source content) implements Body {}

    /** A file that is known not to be printable. It is listed in the contents and has no pages. */
    record Unprinted(Unfit why) implements Body {}

    /** Nothing but why it is not here. */
    record Missing(String why) implements Body {}
  }

  /** Where a file comes from when it is its turn. */
  @FunctionalInterface
  public interface Source {
    void writeTo(OutputStream out) throws IOException;
  }

  /**
   * Where a part stands.
   *
   * @param first its first page; 0 where it has none
   * @param marks the page of each place in it that has a number of its own
   * @param unfit why a file could not be put in; empty where it was
   */
  public record Place(int first, int pages, List<Integer> marks, Optional<Unfit> unfit) {
    public Place {
      marks = List.copyOf(marks);
    }
  }

  /**
   * What came of printing it.
   *
   * @param pages how many there are, the first ones included
   * @param places where each part stands, in order
   */
  public record Printed(int pages, List<Place> places) {
    public Printed {
      places = List.copyOf(places);
    }
  }

  /** Why a file is not printed. */
  public enum Unfit {
    KIND("Files of this kind are not printed."),
    LOCKED("It asks for a password."),
    DAMAGED("It is damaged."),
    LONG("It has too many pages."),
    LARGE("It is too large.");

    private final String words;

    Unfit(String words) {
      this.words = words;
    }

    /** For people. */
    public String words() {
      return words;
    }
  }
}
