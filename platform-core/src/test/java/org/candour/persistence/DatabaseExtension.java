package org.candour.persistence;

import org.junit.jupiter.api.extension.ExtensionContext;
import org.junit.jupiter.api.extension.ParameterContext;
import org.junit.jupiter.api.extension.ParameterResolver;

/**
 * A JUnit extension that starts the database server once per process and gives each test method a
 * store.
 */
class DatabaseExtension implements ParameterResolver {

  /**
   * Closed when the process exits. JUnit's own stores close after each class when the classes are
   * shared among several processes.
   */
  private record Running(DatabaseServer server, CloseableStore store) {
    static final Running IN_THIS_PROCESS = start();

    private static Running start() {
      DatabaseServer server = DatabaseServer.start();
      Running running = new Running(server, server.openStore(12));
      Runtime.getRuntime().addShutdownHook(new Thread(running::end, "ends the tests' database"));
      return running;
    }

    private void end() {
      store.close();
      server.stop();
    }
  }

  @Override
  public boolean supportsParameter(ParameterContext parameter, ExtensionContext context) {
    return parameter.getParameter().getType() == TestStore.class;
  }

  @Override
  public TestStore resolveParameter(ParameterContext parameter, ExtensionContext context) {
    Running running = Running.IN_THIS_PROCESS;
    return TestStore.on(running.server(), running.store());
  }
}
