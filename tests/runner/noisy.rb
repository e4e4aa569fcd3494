# Answers each line from a new thread, with clocks, randomness, hashes and addresses.
require 'securerandom'
require 'timeout'

$stdout.sync = true
$stdin.each_line do |text|
  Thread.new(text) do |line|
    late = begin
      Timeout.timeout(0.001) { sleep(rand / 500) }
    rescue Timeout::Error
      'late'
    end
    warn "#{Process.pid} #{Object.new}"
    print "#{late} #{SecureRandom.hex(4)} #{line.hash} #{Time.now.to_f} #{line}"
  end
end
