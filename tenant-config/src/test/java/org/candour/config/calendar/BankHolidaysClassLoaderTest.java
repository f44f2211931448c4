package org.candour.config.calendar;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.net.MalformedURLException;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.concurrent.FutureTask;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

/**
 * An application server runs jobs on its own threads, whose context class loader cannot see the
 * application. The test loads a fresh copy of the application's classes because the holiday library
 * caches its lookups.
 */
@DisplayName("The bank holidays, first requested on a thread with a foreign context class loader")
class BankHolidaysClassLoaderTest {

  @Test
  void are_found_all_the_same() throws Exception {
    try (URLClassLoader application = freshCopy()) {
      FutureTask<String> asked = new FutureTask<>(() -> calendarOf(application));
      Thread thread = new Thread(asked);
      thread.setContextClassLoader(ClassLoader.getPlatformClassLoader());

      thread.start();

      assertEquals("england-and-wales version 1", asked.get());
    }
  }

  private static String calendarOf(ClassLoader application) throws ReflectiveOperationException {
    return application
        .loadClass(BankHolidays.class.getName())
        .getMethod("of", String.class)
        .invoke(null, BankHolidays.ENGLAND_AND_WALES)
        .toString();
  }

  private static URLClassLoader freshCopy() {
    String path =
        System.getProperty("surefire.test.class.path", System.getProperty("java.class.path", ""));
    URL[] places =
        Arrays.stream(path.split(System.getProperty("path.separator", ":")))
            .map(BankHolidaysClassLoaderTest::place)
            .toArray(URL[]::new);
    return new URLClassLoader(places, ClassLoader.getPlatformClassLoader());
  }

  private static URL place(String entry) {
    try {
      return Path.of(entry).toUri().toURL();
    } catch (MalformedURLException e) {
      throw new IllegalStateException(entry, e);
    }
  }
}
