package org.candour.document.worker;

/** The lasting record of the attempts to read one file. */
public interface ReadAttempts {
  /** For a file that is not stored, and so is never tried again. */
  ReadAttempts UNRECORDED =
      new ReadAttempts() {
        @Override
        public boolean begin() {
          return true;
        }

        @Override
        public void withdraw() {}

        @Override
        public void giveUp() {}
      };

  /** Counts an attempt as failed before it is made. Returns false if too many have failed. */
  boolean begin();

  /** Takes the attempt off the count, because the file did not stop its worker. */
  void withdraw();

  /** Refuses all further attempts. */
  void giveUp();
}
