package org.candour.deploy.benchmark;

import static net.bytebuddy.matcher.ElementMatchers.is;
import static net.bytebuddy.matcher.ElementMatchers.namedOneOf;

import java.lang.instrument.Instrumentation;
import java.util.concurrent.atomic.AtomicInteger;
import net.bytebuddy.agent.ByteBuddyAgent;
import net.bytebuddy.agent.builder.AgentBuilder;
import net.bytebuddy.agent.builder.AgentBuilder.RedefinitionStrategy;
import net.bytebuddy.agent.builder.ResettableClassFileTransformer;
import net.bytebuddy.asm.Advice;
import org.candour.engine.cases.CaseAssessor;

/** Counts the cases that this thread assesses, from any call site, until it is closed. */
public final class AssessmentMeter implements AutoCloseable {
  /** Public because the counting code is injected into the engine's own class. */
  public static final ThreadLocal<AtomicInteger> MADE = ThreadLocal.withInitial(AtomicInteger::new);

  private final Instrumentation running = ByteBuddyAgent.install();
  private final ResettableClassFileTransformer counting =
      new AgentBuilder.Default()
          .disableClassFormatChanges()
          .with(RedefinitionStrategy.RETRANSFORMATION)
          .type(is(CaseAssessor.class))
          .transform(
              (assessor, type, loader, module, domain) ->
                  assessor.visit(
                      Advice.to(CountingAdvice.class).on(namedOneOf("assess", "assessStatusOnly"))))
          .installOn(running);

  int total() {
    return MADE.get().get();
  }

  @Override
  public void close() {
    counting.reset(running, RedefinitionStrategy.RETRANSFORMATION);
  }

  private static final class CountingAdvice {
    @Advice.OnMethodEnter
    static void enter() {
      MADE.get().incrementAndGet();
    }
  }
}
