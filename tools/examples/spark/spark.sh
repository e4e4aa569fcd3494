#!/bin/bash
# Starts a part of Spark. Usage: spark.sh PACKAGE_FOLDER master|worker|driver [SCRIPT]
for SPARK_HOME in "$1"/lib/python3.??/site-packages/pyspark; do export SPARK_HOME; done
export SPARK_SCALA_VERSION=2.13
# Most of a run's CPU time goes into starting JVMs, which these options shorten.
export JAVA_TOOL_OPTIONS='-XX:TieredStopAtLevel=1 -XX:+UseSerialGC -XX:-UsePerfData -Xverify:none'
JAVA_TOOL_OPTIONS+=' -Dio.netty.transport.noNative=true'

daemon() { exec java -Xmx256m -cp "$SPARK_HOME/jars/*" "$@"; }

# Spark itself would wait for up to 20 s before a second attempt to connect.
until [ "$2" = master ] || : 2>/dev/null </dev/tcp/master1/7077; do sleep 0.2; done

case $2 in
  master) daemon org.apache.spark.deploy.master.Master --host master1 ;;
  worker)
    daemon org.apache.spark.deploy.worker.Worker --work-dir work --cores 1 --memory 512m \
      spark://master1:7077
    ;;
  driver) exec python3 "$3" ;;
esac
